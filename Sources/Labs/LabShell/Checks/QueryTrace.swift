package import BSON
import ShardCluster

/// The database commands that the code of an exercise has sent.
package struct QueryTrace: Sendable {
    /// Returns the command to send instead of the given one.
    package typealias Rewrite = @Sendable (BSONDocument) -> BSONDocument

    private static let maxCommands: Int = 50

    /// The first commands, without inserts and those that continue a cursor.
    package private(set) var commands: [BSONDocument] = []
    package private(set) var mayHaveWritten: Bool = false
    package private(set) var hasTransaction: Bool = false
    /// The name of the last command, unless that only reads.
    package private(set) var finalWrite: String?
    private let rewrite: Rewrite?

    init(rewrite: Rewrite?) { self.rewrite = rewrite }

    /// Returns the command to send.
    mutating func record(_ command: BSONDocument) -> BSONDocument {
        let traits = CommandTable.definition(of: command)?.traits ?? []
        guard !traits.contains(.continuesCursor) else { return command }
        if commands.count < Self.maxCommands, command.firstKey != "insert" { commands.append(command) }
        let isRead = traits.onlyReads || command.firstKey == "explain"
        finalWrite = isRead && !Machine.writesResults(command) ? nil : command.firstKey
        if finalWrite != nil { mayHaveWritten = true }
        if traits.contains(.controlsTransaction) { hasTransaction = true }
        return rewrite?(command) ?? command
    }
}
