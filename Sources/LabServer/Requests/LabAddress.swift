import Foundation
import Hummingbird
import LabFormat
import LabHosting

/// The address of a lab's page: `/labs/topic/name`, with `mode`, `course` and `seed` where they are not the usual ones.
struct LabAddress: Sendable, Hashable {
    var lab: String
    var mode = Mode.lab
    var course = ""
    var seed: UInt64?
    var start: PracticeStart?

    private static let longestCourse = 200

    init(lab: String) {
        self.lab = lab
    }

    init(_ request: Request, _ context: BasicRequestContext) throws(SiteError) {
        let parts = ["topic", "name"].compactMap { context.parameters.get($0) }
        lab = parts.joined(separator: "/")
        let query = request.query
        if let text = query["mode"] {
            guard let mode = Mode(rawValue: text) else {
                throw SiteError(
                    .badRequest, "There is no mode \"\(text)\". The modes are lab, demo, challenge and expert.")
            }
            self.mode = mode
        }
        if let text = query["seed"] {
            guard let seed = UInt64(text) else {
                throw SiteError(.badRequest, "\"\(text)\" is no seed. A seed is a whole number.")
            }
            self.seed = seed
        }
        start = PracticeStart(step: query["from"], answer: query["play"])
        course = query["course"] ?? ""
        guard course.count <= Self.longestCourse else {
            throw SiteError(.badRequest, "A course has a shorter name than that.")
        }
    }

    func key(_ learner: String) -> AttemptKey {
        AttemptKey(learner: learner, lab: lab, course: course, mode: mode, practiceSeed: seed, start: start)
    }

    /// The page's path; `part` is a page below it, such as `film`.
    func path(_ part: String = "", _ further: [(String, String)] = []) -> String {
        var query: [(String, String)] = []
        if mode != .lab { query.append(("mode", mode.rawValue)) }
        if !course.isEmpty { query.append(("course", course)) }
        if let seed { query.append(("seed", "\(seed)")) }
        if let start { query += start.query }
        let texts = (query + further).map { "\($0)=\(Self.encoded($1))" }
        return "/labs/\(lab)" + (part.isEmpty ? "" : "/\(part)")
            + (texts.isEmpty ? "" : "?\(texts.joined(separator: "&"))")
    }

    func with(mode: Mode) -> LabAddress {
        var address = self
        address.mode = mode
        return address
    }

    static func encoded(_ text: String) -> String {
        text.addingPercentEncoding(withAllowedCharacters: .alphanumerics.intersection(.init(charactersIn: " "..."~")))
            ?? ""
    }
}
