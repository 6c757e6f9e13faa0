package import LabEngine
import LabFormat
package import SystemIO

/// Parses a lab that is to be played; an error in it ends the command.
package enum PlayableLab {
    package static func edition(_ texts: LogicTexts) throws(PlainError) -> LabEdition {
        let parsed = texts.parsedLab
        guard let lab = parsed.lab, parsed.isPlayable else {
            throw problem(texts.path, parsed.diagnostics)
        }
        var enhancements: [Enhancement] = []
        for text in texts.enhancements {
            let parsed = text.parsedEnhancements
            guard let file = parsed.file else { throw problem(text.path, parsed.diagnostics) }
            enhancements += file.enhancements
        }
        return LabEdition(lab: lab, enhancements: enhancements)
    }

    private static func problem(_ path: String, _ diagnostics: [Diagnostic]) -> PlainError {
        let errors = diagnostics.filter { $0.severity == .error }
        let first = errors.first.map { "\($0.rendered) " } ?? ""
        let more =
            switch errors.count {
            case 0, 1: ""
            case 2: "There is 1 more error. "
            default: "There are \(errors.count - 1) more errors. "
            }
        return PlainError("\(first)\(more)Run shardlab lint \(path).")
    }
}
