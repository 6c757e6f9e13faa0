import SystemIO

/// The state of some files on disk. Unlike with `FileWatch`, a file that disappears is a change.
struct FileStamps: Sendable, Equatable {
    /// Nil for a missing file.
    private var facts: [String: FileFacts?] = [:]

    init(_ paths: [String] = []) {
        for path in paths { add(path) }
    }

    var paths: [String] { facts.keys.sorted() }

    /// The same files as they are now.
    var refreshed: FileStamps { FileStamps(Array(facts.keys)) }

    /// Tracks exactly these paths. Those that are already tracked keep their recorded state.
    mutating func select(_ paths: [String]) {
        let wanted = Set(paths)
        facts = facts.filter { wanted.contains($0.key) }
        for path in paths { add(path) }
    }

    /// Call it before the file is read, so that a change during the read is not missed.
    mutating func add(_ path: String) {
        if facts.index(forKey: path) == nil { facts.updateValue(FileFacts(path), forKey: path) }
    }
}
