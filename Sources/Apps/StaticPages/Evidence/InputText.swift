import LabEngine
import LabShell
import LabViews
import Wording

/// An input as it was typed, and its outcome.
struct InputText {
    let input: Input
    let effects: [Effect]

    /// What was typed; for a command's number, also the command.
    var text: String {
        var lines = [input.line()]
        switch input {
        case .runShown, .runTry, .solution:
            lines += effects.compactMap { if case .echo(let text) = $0 { text } else { nil } }
        default: break
        }
        return lines.joined(separator: "\n")
    }

    /// The session's answer in one line.
    var outcome: String {
        effects.compactMap { effect in
            switch effect {
            case .failed(let text): text
            case .refused(let refusal), .scenarioChanged(let refusal): refusal.message
            case .verdicts(let verdicts): "\(verdicts.count { $0.holds }) of \(verdicts.count) checks passed."
            case .points(let points): "\(points.points) of \(counted(points.of, "point"))."
            case .hint(let number, let count, _, _): "Hint \(number) of \(count) shown."
            case .solution: "Solution shown."
            case .filled(let blank, _, _): "Blank \(blank) filled in."
            case .revealed(let blank, _, _): "Blank \(blank) revealed."
            case .answered(_, let right, _): right.map { $0 ? "Correct." : "Incorrect." } ?? "Answer recorded."
            case .settled(let result): result.predicted.map { _ in "Prediction \(result.isRight ? "right" : "wrong")." }
            case .broken(let title, _): "\"\(title)\" no longer holds."
            case .tried(let result, _): result.sentences
            case .exercised(let result): result.hasError ? nil : result.summary
            case .undone where input == .restart: "Step restarted."
            case .undone(let inputs): "\(counted(inputs.count, "input")) undone."
            case .passed(let step, _, _): "Step \(step) passed."
            case .gaveUp(let step): "Step \(step) given up."
            case .entered(let step): "Step \(step) started."
            case .finished: "Lab complete."
            case .output, .error, .echo: nil
            }
        }.joined(separator: " ")
    }

    /// What the shell printed, cut after `maxLength` characters.
    func output(maxLength: Int) -> String {
        let texts = effects.compactMap { effect -> String? in
            switch effect {
            case .output(let text, _): text
            case .error(let error, let source): error.rendered(source: source)
            default: nil
            }
        }
        var text = texts.joined(separator: "\n")
        while text.last?.isNewline == true { text.removeLast() }
        return text.count > maxLength ? text.prefix(maxLength) + "\n(truncated)" : text
    }

    var hasFailed: Bool {
        effects.contains { effect in
            switch effect {
            case .error, .failed, .refused, .broken: true
            default: false
            }
        }
    }
}
