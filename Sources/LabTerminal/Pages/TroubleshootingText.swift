import LabEngine
import LabFormat
import LabShell
import LabViews

/// Shows an enhancement's troubleshooting entry when its symptom appears in an error.
struct TroubleshootingText {
    let plan: LabPlan
    let surface: Surface

    func lines(_ effects: [Effect]) -> [String] {
        let texts = effects.compactMap { effect -> String? in
            switch effect {
            case .error(let error, _): error.text.lowercased()
            case .failed(let text), .output(let text, _): text.lowercased()
            default: nil
            }
        }
        guard !texts.isEmpty else { return [] }
        let troubles = plan.enhancements.flatMap(\.troubleshooting)
        let met = troubles.first { trouble in texts.contains { $0.contains(Self.core(of: trouble)) } }
        return met.map { [surface.paint("Troubleshooting:", .yellow)] + Self.lines($0, surface: surface) } ?? []
    }

    /// A symptom as it appears in an error, without a final full stop.
    private static func core(of trouble: TroubleshootingEntry) -> String {
        var words = trouble.symptom.lowercased()
        if words.hasSuffix(".") { words.removeLast() }
        return words
    }

    static func lines(_ trouble: TroubleshootingEntry, surface: Surface) -> [String] {
        let width = min(surface.width, 92)
        func wrapped(_ name: String, _ text: String) -> [String] {
            TextWrapping.wrap(TerminalText.clean(text), width: width, first: name, rest: "    ")
        }
        return wrapped("- ", trouble.symptom) + wrapped("    Cause: ", trouble.cause)
            + wrapped("    Remedy: ", trouble.remedy)
    }
}
