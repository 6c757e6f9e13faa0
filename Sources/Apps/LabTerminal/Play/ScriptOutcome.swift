import LabEngine
import SystemIO

/// The result of a script's or a demonstration's inputs.
struct ScriptOutcome {
    /// Whether the last check of each step passed, by step number.
    private var checks: [Int: Bool] = [:]
    /// The number of inputs that were invalid, were refused or failed.
    private(set) var failures = 0

    mutating func note(_ effects: [Effect], step: Int) {
        for effect in effects {
            switch effect {
            case .verdicts(let verdicts):
                checks[step] = verdicts.allSatisfy { $0.holds || $0.part == .goal }
            case .answered(_, let right, _):
                if right == false { checks[step] = false }
            case .error, .failed, .refused: failures += 1
            default: break
            }
        }
    }

    mutating func noteProblem() {
        failures += 1
    }

    var result: PlayResult {
        if checks.values.contains(false) { return .failedCheck }
        return failures > 0 ? .failedInput : .success
    }
}
