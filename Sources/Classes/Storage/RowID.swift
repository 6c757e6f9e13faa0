package import SQLDatabase

package enum ClassTag {}
package typealias ClassID = RowID<ClassTag>
package typealias PersonID = RowID<Person>

/// The id of a stored row. `Tag` keeps the ids of different tables apart; in text, JSON and SQL it is a bare number.
package struct RowID<Tag>: Hashable, Comparable, Sendable {
    package let number: Int64

    package init(number: Int64) { self.number = number }

    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

extension RowID: ExpressibleByIntegerLiteral {
    package init(integerLiteral number: Int64) { self.init(number: number) }
}

extension RowID: LosslessStringConvertible {
    package init?(_ text: some StringProtocol) {
        guard let number = Int64(text) else { return nil }
        self.init(number: number)
    }

    package var description: String { String(number) }
}

extension RowID: Codable {
    package init(from decoder: any Decoder) throws {
        self.init(number: try decoder.singleValueContainer().decode(Int64.self))
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(number)
    }
}

extension RowID: SQLConvertible {
    package init?(sqlValue: SQLValue) {
        guard let number = Int64(sqlValue: sqlValue) else { return nil }
        self.init(number: number)
    }

    package var sqlValue: SQLValue { .integer(number) }
}
