import Wording

/// One kind of change to a collection, such as its deleted documents: the learner's rows and the expected ones.
package struct ChangeTable: Sendable, Hashable, Encodable {
    enum Kind: String, Sendable, CaseIterable, Encodable {
        case inserted, changed, deleted

        init(_ edit: DataChange.Edit) { self = edit.old == nil ? .inserted : edit.new == nil ? .deleted : .changed }

        func verb(for subject: DataChange.Subject) -> String {
            subject == .document || self == .changed ? rawValue : self == .inserted ? "created" : "dropped"
        }

        func preposition(for subject: DataChange.Subject) -> String {
            self == .deleted ? "from" : self == .inserted && subject == .document ? "into" : "in"
        }
    }

    private enum CodingKeys: String, CodingKey {
        case collection, subject, kind, expected
        case actual = "result"
    }

    let collection: String
    let subject: DataChange.Subject
    let kind: Kind
    package let actual: ResultTable?
    package let expected: ResultTable?

    /// Such as "Deleted from orders".
    package var title: String { capitalised(action) }
    package var expectedTitle: String { actual == nil ? "To be \(action)" : "Expected" }

    private var action: String {
        kind.verb(for: subject) + (subject == .collection ? "" : " \(kind.preposition(for: subject)) \(collection)")
    }
}
