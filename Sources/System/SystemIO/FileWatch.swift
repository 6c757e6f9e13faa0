/// Detects that files are saved, also by editors that put a new file in the place of the old one.
package struct FileWatch {
    private var known: [String: FileFacts]
    /// A change that may not be complete yet.
    private var arriving: [String: FileFacts]?

    package init(_ paths: [String]) {
        known = Self.stamps(paths)
    }

    /// True once after each change, as soon as two polls find the same files.
    ///
    /// A file that has gone is no change: an editor may be about to write it again.
    package mutating func hasChange(_ paths: [String]) -> Bool {
        let present = known.merging(Self.stamps(paths)) { $1 }
        guard present != known else {
            arriving = nil
            return false
        }
        guard present == arriving else {
            arriving = present
            return false
        }
        known = present
        arriving = nil
        return true
    }

    private static func stamps(_ paths: [String]) -> [String: FileFacts] {
        Dictionary(
            paths.compactMap { path in FileFacts(path).map { (path, $0) } }, uniquingKeysWith: { first, _ in first })
    }
}
