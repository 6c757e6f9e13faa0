import SQLDatabase
package import Storage

/// A learner's question about a lab, and the reply to it. Times are seconds since 1970.
package struct HelpRequest: Sendable, Hashable, Codable {
    /// The maximum length of a question or a reply, in Unicode scalars.
    package static let maxLength = 1_000
    /// The limit per learner and class. A learner has at most one open request per lab.
    package static let maxOpen = 3

    package let id: Int64
    package let person: PersonID
    package let lab: String
    package var step: Int
    package let text: String
    /// What the learner had entered last, oldest first.
    package let inputs: [String]
    package let asked: Int64
    /// Empty if the request was closed without a reply.
    package let reply: String?
    package let replied: Int64?

    package var isOpen: Bool { reply == nil }

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        person = try row.decode(forColumn: "person")
        lab = try row.decode(forColumn: "lab")
        step = try row.decode(forColumn: "step")
        text = try row.decode(forColumn: "text")
        inputs = try row.decode(String.self, forColumn: "inputs").split(separator: "\n").map(String.init)
        asked = try row.decode(forColumn: "asked")
        reply = try row.decode(forColumn: "reply")
        replied = try row.decode(forColumn: "replied")
    }
}

/// What a learner sends when asking for help.
package struct HelpQuestion: Sendable, Hashable {
    package static let maxInputs = 3
    private static let maxInputLength = 120

    let lab: String
    let step: Int
    let text: String
    let inputs: [String]

    package init(lab: String, step: Int, text: String, inputs: [String] = []) {
        (self.lab, self.step, self.text) = (lab, step, text)
        self.inputs = inputs.suffix(Self.maxInputs).map(Self.excerpt)
    }

    /// The beginning of an input, on one line.
    package static func excerpt(of input: String) -> String {
        let scalars = input.unicodeScalars
        let start = String(String.UnicodeScalarView(scalars.prefix(maxInputLength - 1)))
        let line = start.split(whereSeparator: { $0.isWhitespace || $0 == "\0" }).joined(separator: " ")
        return scalars.dropFirst(maxInputLength - 1).isEmpty ? line : line + "\u{2026}"
    }
}
