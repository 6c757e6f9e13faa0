import BSON
import DataFiles
import Foundation
package import LabSandbox
import LabShell
package import QueryLanguage

/// What to compare on a data file, as it was typed on the command line or into a form.
package struct KeyQuestion: Sendable {
    package var keys: [String]
    package var queries: [String]
    package var unique: [String]
    package var order: String?
    package var size: String?

    package init(
        keys: [String] = [], queries: [String] = [], unique: [String] = [], order: String? = nil, size: String? = nil
    ) {
        self.keys = keys
        self.queries = queries
        self.unique = unique
        self.order = order
        self.size = size
    }

    package func answer(on file: DataFile, addsProposals: Bool = false) throws(CommandError) -> KeyComparison {
        var options = KeyComparison.Options()
        options.keys = try keys.map(Self.pattern)
        options.queries = try queries.map(Self.value)
        options.unique = try unique.map(Self.pattern).map(\.keys)
        options.order = order
        options.addsProposals = addsProposals
        if let size { try options.setSize(size) }
        return try KeyComparison(of: file.data.documents, hasOwnIDs: file.data.hasOwnIDs, options)
    }

    /// Reads `{ a: 1, b: 1 }`, or its short form `a, b`.
    private static func pattern(_ text: String) throws(CommandError) -> BSONDocument {
        let names = text.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }
        let fields =
            text.contains("{") || text.contains(":") ? try value(text).document : BSONDocument(names.map { ($0, 1) })
        guard let fields, !fields.isEmpty else {
            throw .badValue("\"\(text)\" names no fields. Write it like { tenant: 1 }.")
        }
        return fields
    }

    /// Reads Extended JSON, or the shell's notation.
    private static func value(_ text: String) throws(CommandError) -> BSONValue {
        guard let first = text.first(where: { !$0.isWhitespace }), "{[".contains(first) else {
            throw .badValue("Cannot read \(text). Write a document in braces, such as { tenant: 1 }.")
        }
        if let value = try? ExtendedJSON.parse(text) { return value }
        var shell = Shell(database: DataFile.database)
        var sandbox = Sandbox(SandboxConfiguration(shards: 1, replicas: 1), seed: 1)
        let result = shell.run("const value = \(text)\n;value", on: &sandbox, limits: .literal)
        guard let value = result.value else {
            throw .badValue("Cannot read \(text). \(result.error?.text ?? "It is not a document.")")
        }
        return value
    }
}
