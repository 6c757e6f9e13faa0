import Classroom
import Storage

/// The paths of a class's pages.
struct ClassAddress: Sendable, Hashable {
    let id: ClassID

    static let route = "/classes/:class"
    static let list = "/classes"

    init(_ labClass: LabClass) { id = labClass.id }
    init(id: ClassID) { self.id = id }

    /// Without a part, the dashboard.
    func path(_ part: String = "", _ query: [(String, String)] = []) -> String {
        let texts = query.map { "\($0)=\(LabAddress.encoded($1))" }
        return "/classes/\(id)" + (part.isEmpty ? "" : "/\(part)")
            + (texts.isEmpty ? "" : "?\(texts.joined(separator: "&"))")
    }

    func person(_ person: PersonID) -> String { path("people/\(person)") }

    func rules(of lab: String) -> String { path("labs/\(lab)") }

    func regrade(of lab: String) -> String { path("regrade/\(lab)") }

    func grade(of person: PersonID, lab: String) -> String { path("people/\(person)/grades/\(lab)") }

    /// A learner's lab page, read-only. `attempt` is the id of a stored attempt; by default the current one.
    func work(of person: PersonID, lab: String, attempt: Int64? = nil) -> String {
        path("people/\(person)/labs/\(lab)", attempt.map { [("attempt", String($0))] } ?? [])
    }
}
