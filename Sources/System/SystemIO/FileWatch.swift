/// Detects when files are saved, including by editors that replace the file.
package struct FileWatch {
    private var known: [String: FileFacts]
    /// A change that may not be complete yet.
    private var arriving: [String: FileFacts]?

    package init(_ paths: [String]) {
        known = Self.stamps(paths)
    }

    /// Returns true once per change, as soon as two consecutive polls agree.
    ///
    /// A missing file does not count as a change, because an editor may be about to write it again.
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
