/// A row of a query's result.
package struct Row: Sendable {
    /// The names of a result's columns, which its rows share.
    package final class Columns: Sendable {
        package let names: [String]
        fileprivate let positions: [String: Int]

        package init(_ names: [String]) {
            self.names = names
            positions = Dictionary(zip(names, names.indices)) { first, _ in first }
        }
    }

    /// A column is missing, or its value has another type.
    package struct DecodingError: Error {
        package let column: String
    }

    package let columns: Columns
    package let values: [SQLValue]

    package init(columns: Columns, values: [SQLValue]) {
        (self.columns, self.values) = (columns, values)
    }

    /// Of several columns with this name, the first one is used.
    package func decode<Value: SQLConvertible>(_: Value.Type = Value.self, forColumn name: String) throws -> Value {
        guard let index = columns.positions[name] else { throw DecodingError(column: name) }
        return try decode(atIndex: index)
    }

    package func decode<Value: SQLConvertible>(_: Value.Type = Value.self, atIndex index: Int) throws -> Value {
        guard let value = Value(sqlValue: values[index]) else { throw DecodingError(column: columns.names[index]) }
        return value
    }
}
