import BSON

/// The field of a command that decides which documents, and so which shards, it targets.
enum DocumentTarget: Sendable, Hashable {
    /// The new documents in `documents`.
    case newDocuments
    /// A filter, such as `query`.
    case filter(String)
    /// The `q` of each statement in an array such as `updates`.
    case statements(String)
    /// The `$match` at the front of `pipeline`.
    case pipeline
    /// The `ops` of a bulkWrite, each with a collection of its own; see `Cluster.writes(in:)`.
    case operations

    /// Whether the command or one of its statements names a collation other than simple.
    func hasCollation(in command: BSONDocument) -> Bool {
        func isCollated(_ options: BSONDocument?) -> Bool {
            options?["collation"]?.document?["locale"]?.string ?? "simple" != "simple"
        }
        guard case .statements(let field) = self else { return isCollated(command) }
        return (command[field]?.array ?? []).contains { isCollated($0.document) }
    }

    /// The filters, or the new documents of an insert.
    func documents(in command: BSONDocument) -> [BSONDocument] {
        switch self {
        case .newDocuments: (command["documents"]?.array ?? []).compactMap(\.document)
        case .filter(let field): [command[field]?.document ?? [:]]
        case .statements(let field): (command[field]?.array ?? []).compactMap { $0.document?["q"]?.document }
        case .operations: []
        case .pipeline: [command["pipeline"]?.array?.first?.document?["$match"]?.document ?? [:]]
        }
    }
}
