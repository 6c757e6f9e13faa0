import BSON
import DataFiles
import Foundation
package import LabSandbox
import LabShell
package import QueryLanguage
import Wording

/// What to compare on a data file, as it was typed on the command line or into a form.
package struct KeyQuestion: Sendable {
    package var keys: [String]
    package var queries: [String]
    package var unique: [String]
    package var order: String?
    package var size: String?
    package var shards: String?
    /// Only a rehearsal has these.
    package var rate: String?
    package var copySpeed: String?

    package init(
        keys: [String] = [], queries: [String] = [], unique: [String] = [], order: String? = nil, size: String? = nil,
        shards: String? = nil, rate: String? = nil, copySpeed: String? = nil
    ) {
        self.keys = keys
        self.queries = queries
        self.unique = unique
        self.order = order
        self.size = size
        self.shards = shards
        self.rate = rate
        self.copySpeed = copySpeed
    }

    package func answer(on file: DataFile, addsProposals: Bool = false) throws(CommandError) -> KeyComparison {
        var options = KeyComparison.Options()
        options.keys = try keys.map(Self.pattern)
        var collections: Set<String> = []
        for text in queries {
            if Self.isLiteral(text) {
                options.queries.append(try WrittenQuery.value(text))
            } else {
                let query = try WrittenQuery(text)
                try query.add(to: &options)
                options.database = query.database ?? options.database
                if let name = query.collection { collections.insert(name) }
            }
        }
        guard collections.count <= 1 else {
            throw .badValue("The queries must all use the same collection, not \(listed(collections.sorted())).")
        }
        options.collection = collections.first ?? file.stem
        options.unique = try unique.map(Self.pattern).map(\.keys)
        options.order = order
        options.addsProposals = addsProposals
        if let size { try options.setSize(size) }
        if let shards { try options.setShards(Int(shards)) }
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

    private static func isLiteral(_ text: String) -> Bool {
        text.first { !$0.isWhitespace }.map { "{[".contains($0) } ?? false
    }

    private static func value(_ text: String) throws(CommandError) -> BSONValue {
        guard isLiteral(text) else {
            throw .badValue("Cannot read \(text). Write a document in braces, such as { tenant: 1 }.")
        }
        return try WrittenQuery.value(text)
    }
}
