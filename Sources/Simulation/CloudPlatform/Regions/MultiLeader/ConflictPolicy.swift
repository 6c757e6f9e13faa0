/// How a multi-leader store resolves concurrent writes.
enum ConflictPolicy: String, Sendable, Hashable, CaseIterable {
    /// The larger stamp stays, the other write is dropped.
    case lastWriterWins
    /// Both stay as siblings until a client that has read them writes.
    case versionVectors
    /// A number that is incremented and decremented.
    case counter
    /// Elements that are added and removed.
    case set

    static var names: String { allCases.map { "\"\($0.rawValue)\"" }.joined(separator: ", ") }
}
