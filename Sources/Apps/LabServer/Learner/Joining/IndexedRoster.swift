package import Classroom
package import Grading
import LabEngine
import LabHosting
package import Storage

/// A roster that is parsed and indexed once for all requests that need it.
package struct IndexedRoster: Sendable {
    private struct Key: Hashable {
        let file: RosterFile

        /// Hashing the bytes would take far longer than comparing them.
        func hash(into hasher: inout Hasher) { hasher.combine(file.uploaded) }
    }

    private static let cache = BoundedCache<Key, IndexedRoster?>(capacity: 8, maxIdleTime: .seconds(600))

    package let roster: Roster
    package let matcher: RosterMatcher
    /// Matches names only, for what a learner has typed; see `Roster.withoutIdentifiers`.
    let nameMatcher: RosterMatcher
    private let nameCounts: [String: Int]

    /// Nil if the class has no roster, or this version cannot read it.
    package static func of(_ classID: ClassID, in classes: ClassStore) throws -> IndexedRoster? {
        try classes.roster(of: classID).flatMap { of($0) }
    }

    package static func of(_ file: RosterFile) -> IndexedRoster? {
        cache.value(for: Key(file: file)) { (try? Roster(file)).map { IndexedRoster($0) } }
    }

    private init(_ roster: Roster) {
        self.roster = roster
        (matcher, nameMatcher) = (RosterMatcher(roster), RosterMatcher(roster.withoutIdentifiers))
        nameCounts = Dictionary(roster.entries.map { ($0.displayName.lowercased(), 1) }, uniquingKeysWith: +)
    }

    func hasNamesake(of entry: Roster.Entry) -> Bool { nameCounts[entry.displayName.lowercased(), default: 0] > 1 }
}
