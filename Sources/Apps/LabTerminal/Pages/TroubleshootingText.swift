import LabEngine
import LabFormat
import LabShell
import LabViews

/// Shows an enhancement's troubleshooting entry when its symptom appears in an error.
struct TroubleshootingText {
    let session: Session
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
        for enhancement in session.plan.enhancements {
            for trouble in enhancement.troubleshooting {
                let symptom = Self.core(of: trouble)
                guard texts.contains(where: { $0.contains(symptom) }) else { continue }
                let prose = ProseView(session, surface: surface).reading(enhancement)
                return [surface.paint("Troubleshooting:", .yellow)] + Self.lines(trouble, prose: prose)
            }
        }
        return []
    }

    /// A symptom as it appears in an error, without backticks around it or a final full stop.
    private static func core(of trouble: TroubleshootingEntry) -> String {
        var words = trouble.symptom.lowercased()
        if words.hasSuffix(".") { words.removeLast() }
        return words.split(separator: "`").count == 1 ? words.filter { $0 != "`" } : words
    }

    static func lines(_ trouble: TroubleshootingEntry, prose: ProseView) -> [String] {
        prose.wrapped(trouble.symptom, first: "- ", rest: "    ")
            + prose.wrapped(trouble.cause, first: "    Cause: ", rest: "    ")
            + prose.wrapped(trouble.remedy, first: "    Remedy: ", rest: "    ")
    }
}
