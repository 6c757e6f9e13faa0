/// Rules for the names of fields.
package enum FieldNames {
    package static func startsWithDollar(_ name: String) -> Bool { name.utf8.first == UInt8(ascii: "$") }

    /// `$ref`, `$id` and `$db`, which paths may name although they begin with a dollar.
    package static func isDBRefField(_ name: String) -> Bool { name == "$ref" || name == "$id" || name == "$db" }

    static func hasDot(_ name: String) -> Bool { name.utf8.contains(UInt8(ascii: ".")) }
}
