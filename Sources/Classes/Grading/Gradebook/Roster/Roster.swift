package import Classroom
import Storage

/// The people of a course and their grades, from a learning platform's gradebook export.
package struct Roster: Sendable {
    package enum Platform: Sendable {
        case canvas
        /// Moodle, and any other table with a column that identifies people.
        case moodle
    }

    package struct Entry: Sendable, Hashable {
        /// Unique in the roster, and the same in a later export.
        package let key: String
        /// As exported, such as "Lovelace, Ada".
        package let name: String
        /// IDs, logins and e-mail addresses. The one that the key is made of comes first.
        package let identifiers: [String]
        /// The given and the family name, or the whole name if the export does not separate them.
        let nameParts: [String]
        /// The exported cells, without the empty ones at the end.
        let cells: [String]

        /// Such as "Ada Lovelace".
        package var displayName: String {
            nameParts.isEmpty ? identifiers.first ?? "" : nameParts.joined(separator: " ")
        }

        /// The name with an identifier, to tell namesakes apart. It is only for staff.
        package var label: String {
            let readable = identifiers.first { $0.utf8.contains(UInt8(ascii: "@")) } ?? identifiers.last
            return readable.map { "\(displayName) (\($0))" } ?? displayName
        }

        /// Canvas adds this student to a course for its Student View.
        package var isTestStudent: Bool { name == "Student, Test" }

        package func hasIdentifier(_ text: String) -> Bool {
            identifiers.map(NameWords.identifier).contains(NameWords.identifier(text))
        }

        /// Whether `text` is this entry's name, ignoring an added number or identifier.
        package func hasName(_ text: String) -> Bool {
            let words = Set(NameWords.exact(text))
            return words.isSuperset(of: NameWords.exact(name))
                && words.subtracting(NameWords.exact(label)).allSatisfy { $0.allSatisfy(\.isNumber) }
        }

        package static func == (first: Entry, second: Entry) -> Bool { first.key == second.key }

        package func hash(into hasher: inout Hasher) { hasher.combine(key) }

        func cell(_ column: Int) -> String { column < cells.count ? cells[column] : "" }
    }

    package struct Column: Sendable, Hashable {
        package let index: Int
        package let title: String
    }

    /// The roster key of somebody who is not on the roster, whatever their name.
    package static let nobody = "-"
    /// The roster key of somebody who has said that a similar name is not theirs. Only an exact name matches them.
    package static let declined = "?"
    /// The roster key of somebody whose entry is gone, and had no identifier that is theirs alone.
    static let dropped = "(dropped)"

    package let platform: Platform
    package let entries: [Entry]
    /// The columns that the import identifies people by, with the titles that it expects.
    let identityColumns: [Column]
    let grades: GradeColumns
    package internal(set) var unsupportedFormat: UnsupportedFormat?
    /// The rows that are totals or notes, and not people.
    package internal(set) var summaryRows: [String] = []
    private let positions: [String: Int]

    init(platform: Platform, entries: [Entry], identityColumns: [Column], grades: GradeColumns) {
        (self.platform, self.entries, self.identityColumns, self.grades) = (platform, entries, identityColumns, grades)
        var positions: [String: Int] = [:]
        for (position, entry) in entries.enumerated() { positions[entry.key] = position }
        self.positions = positions
    }

    /// The members of a class, to match names against. The keys are their person ids.
    package init(members: [Member]) {
        let entries = members.map { member in
            let name = member.person.name
            return Entry(key: String(member.person.id), name: name, identifiers: [], nameParts: [name], cells: [])
        }
        self.init(platform: .moodle, entries: entries, identityColumns: [], grades: GradeColumns())
    }

    /// A copy for matching a learner's input, so that an ID cannot be resolved to a name.
    package var withoutIdentifiers: Roster {
        let entries = entries.map {
            Entry(key: $0.key, name: $0.name, identifiers: [], nameParts: $0.nameParts, cells: [])
        }
        return Roster(platform: platform, entries: entries, identityColumns: [], grades: GradeColumns())
    }

    package var platformName: String { unsupportedFormat?.platformName ?? (platform == .canvas ? "Canvas" : "Moodle") }

    /// The columns that can hold points.
    package var gradeColumns: [Column] { grades.points }

    package func entry(key: String) -> Entry? { position(ofKey: key).map { entries[$0] } }

    package func position(ofKey key: String) -> Int? { positions[key] }
}
