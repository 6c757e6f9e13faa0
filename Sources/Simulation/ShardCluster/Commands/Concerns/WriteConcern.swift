package import BSON
import QueryLanguage
package import SimKernel

/// A command's `writeConcern`.
package struct WriteConcern: Sendable, Hashable {
    package enum Acknowledgement: Sendable, Hashable {
        /// The number of members that must acknowledge, including the primary; 0 asks for no acknowledgement.
        case nodes(Int)
        case majority
        /// A mode of the set's `settings.getLastErrorModes`.
        case mode(String)
        /// For each tag, the number of distinct values that the acknowledging members must have.
        case tags(BSONDocument)
    }

    /// Nil where the command has none: the set's default applies.
    package var acknowledgement: Acknowledgement?
    /// Whether the members must have journaled the write; nil where the command does not say.
    package var journal: Bool?
    /// `wtimeout`; nil for no limit.
    package var timeout: Micros?

    /// No write concern.
    package static let implicit = WriteConcern()

    /// The maximum number of members of a replica set.
    private static let maximumMembers: Int64 = 50

    private init() {}

    /// - Throws: FailedToParse (9), TypeMismatch (14), IDLUnknownField (40415).
    init(_ document: BSONDocument) throws(CommandError) {
        // An empty document means none.
        if document.isEmpty { return }
        if Self.isMajority(document) {
            acknowledgement = .majority
            return
        }
        let fields = try CommandArguments(
            statement: document, at: "writeConcern",
            fields: ["w", "j", "wtimeout", "fsync", "wOpTime", "wElectionId", "getLastError", "provenance"])
        if let value = fields["w"] { acknowledgement = try Self.acknowledgement(value) }
        journal = try fields.bool("j")
        let isSynced = try fields.bool("fsync") ?? false
        if isSynced, journal == true { throw .failedToParse("fsync and j options cannot be used together") }
        if isSynced { journal = true }
        // As on the server, a value that is not a number means no limit.
        if let value = fields["wtimeout"], value.isNumber {
            let limit = try fields.integer("wtimeout") ?? 0
            guard limit <= Int64(Int32.max) else { throw .failedToParse("wtimeout must be a 32-bit integer") }
            timeout = limit > 0 ? .milliseconds(limit) : nil
        }
    }

    /// Exactly `{w: "majority"}`.
    private static func isMajority(_ document: BSONDocument) -> Bool {
        document.withCursor { cursor in
            guard cursor.next(), cursor.keyEquals("w"), case .string("majority") = cursor.value else { return false }
            return !cursor.next()
        }
    }

    private static func acknowledgement(_ value: BSONValue) throws(CommandError) -> Acknowledgement {
        switch value {
        case .string("majority"): return .majority
        case .string(let mode): return .mode(mode)
        case .document(let tags):
            guard !tags.isEmpty else { throw .failedToParse("tagged write concern requires tags") }
            for (_, count) in tags where !count.isNumber {
                throw .failedToParse("tags must be a single level document with only number values")
            }
            return .tags(tags)
        default:
            guard let number = value.double else {
                throw .failedToParse("w has to be a number, string, or object; found: \(value.typeName)")
            }
            guard number >= 0, number <= Double(maximumMembers) else {
                throw .failedToParse(
                    "w has to be a non-negative number and not greater than \(maximumMembers); found: "
                        + value.serverText)
            }
            return .nodes(Int(number))
        }
    }
}
