import LabEngine
import LabFormat
import LabLibrary
import LabViews

/// `:help TERM`: a term that the lab explains, or else another lab.
struct TermHelp {
    let session: Session
    let library: LabSearchPath
    let surface: Surface

    /// All terms of the lab, as it introduces them.
    static func terms(of session: Session) -> [String] {
        session.plan.lab.concepts.map { TerminalText.cleanLine(session.plan.values.plain($0.term)) }
    }

    /// Nil unless this lab defines the term.
    func own(_ term: String) -> [String]? {
        Self.concept(term, in: session.plan.lab).map { ProseView(session, surface: surface).lines($0) }
    }

    /// Nil if no lab explains it. Reads all labs.
    func any(_ term: String) -> [String]? {
        if let own = own(term) { return own }
        for id in library.ids() {
            guard let lab = (try? library.texts(of: id)).flatMap({ try? PlayableLab.edition($0).lab }),
                let concept = Self.concept(term, in: lab)
            else { continue }
            return ProseView(lab, surface: surface).lines(concept, note: " (from \(id))")
        }
        return nil
    }

    private static func concept(_ term: String, in lab: Lab) -> Concept? {
        let wanted = key(term)
        return wanted.isEmpty ? nil : lab.concepts.first { key($0.term) == wanted }
    }

    /// The same for "time-outs", "Timeout" and "time out".
    private static func key(_ term: String) -> String {
        let letters = term.lowercased().filter { $0.isLetter || $0.isNumber }
        return letters.count > 3 && letters.hasSuffix("s") ? String(letters.dropLast()) : letters
    }
}
