/// Who uploaded a file to a learning platform, according to its name in the platform's archive.
package enum Uploader: Sendable, Hashable {
    /// From a file such as `lovelaceada_LATE_104_557_work.submission`.
    case canvas(id: String, name: String)
    /// From a folder or file such as `Ada Lovelace_557_assignsubmission_file`. The id differs between assignments,
    /// so it identifies a person only within the archive.
    case moodle(name: String, id: String, archive: String)

    /// The outermost name counts, because the learner chose those inside their own zip file.
    package init?(path: String) {
        let found = path.split(separator: "/").lazy.compactMap { Self.named(in: $0, after: path[..<$0.startIndex]) }
            .first
        guard let found else { return nil }
        self = found
    }

    private static func named(in component: Substring, after folder: Substring) -> Uploader? {
        let fields = component.split(separator: "_", omittingEmptySubsequences: false)
        let isNumber = { (field: Substring) in !field.isEmpty && field.allSatisfy { $0.isASCII && $0.isNumber } }
        if let mark = fields.firstIndex(of: "assignsubmission"), mark >= 2, isNumber(fields[mark - 1]) {
            let name = fields[..<(mark - 1)].joined(separator: " ")
            return .moodle(name: name, id: String(fields[mark - 1]), archive: String(folder))
        }
        let rest = fields.dropFirst(fields.count > 1 && fields[1].uppercased() == "LATE" ? 2 : 1)
        // A folder such as `lab_2026_10_01` is not a file that somebody uploaded.
        guard rest.count > 2, rest.prefix(2).allSatisfy(isNumber), rest.last?.contains(".") == true, !fields[0].isEmpty
        else { return nil }
        return .canvas(id: String(rest[rest.startIndex]), name: String(fields[0]))
    }

    /// The names that several people have in one of Moodle's archives.
    ///
    /// - Parameter files: Each has a key that is the same for all files of one assignment, because an archive's name
    ///   may be used again.
    static func namesakes(among files: [(uploader: Uploader?, assignment: String)]) -> Set<String> {
        var ids: [[String]: Set<String>] = [:]
        for case (.moodle(let name, let id, let archive)?, let assignment) in files {
            ids[[name, archive, assignment], default: []].insert(id)
        }
        return Set(ids.filter { $0.value.count > 1 }.map { $0.key[0] })
    }

    func isAmong(_ namesakes: Set<String>) -> Bool {
        if case .moodle(let name, _, _) = self { namesakes.contains(name) } else { false }
    }

    /// Differs for different people.
    func identity(among namesakes: Set<String>) -> String {
        switch self {
        case .canvas(let id, _): id
        case .moodle(let name, let id, let archive): namesakes.contains(name) ? archive + id : name
        }
    }

    /// The positions of the roster entries that may be this uploader.
    func positions(in roster: Roster, _ index: NameIndex) -> [Int] {
        switch self {
        case .canvas(let id, let name):
            // A learner's own file can look like this too, so the name has to agree with the ID.
            guard roster.platform == .canvas, let position = roster.position(ofKey: id) else { return [] }
            let letters = NameWords.plain(name).joined()
            let words = NameWords.plain(roster.entries[position].name)
            return words.contains { letters.contains($0) } ? [position] : []
        case .moodle(let name, _, _):
            let exact = index.exact(name)
            return exact.isEmpty ? index.folded(name) : exact
        }
    }
}
