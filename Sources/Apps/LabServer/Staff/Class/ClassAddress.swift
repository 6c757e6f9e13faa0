import Classroom

/// The paths of a class's pages.
struct ClassAddress: Sendable, Hashable {
    let id: Int64

    static let route = "/classes/:class"
    static let list = "/classes"

    init(_ labClass: LabClass) { id = labClass.id }
    init(id: Int64) { self.id = id }

    /// Without a part, the dashboard.
    func path(_ part: String = "", _ query: [(String, String)] = []) -> String {
        let texts = query.map { "\($0)=\(LabAddress.encoded($1))" }
        return "/classes/\(id)" + (part.isEmpty ? "" : "/\(part)")
            + (texts.isEmpty ? "" : "?\(texts.joined(separator: "&"))")
    }

    func person(_ person: Int64) -> String { path("people/\(person)") }

    /// A learner's lab page, read-only. `attempt` is the id of a stored attempt; by default the current one.
    func work(of person: Int64, lab: String, attempt: Int64? = nil) -> String {
        path("people/\(person)/labs/\(lab)", attempt.map { [("attempt", String($0))] } ?? [])
    }
}
