import Foundation
package import SystemIO

extension Roster {
    /// Reads the file of `--roster`. Without options, its columns are recognised by their titles.
    ///
    /// - Parameters:
    ///   - nameColumns: The values of `--name-column`: the full name, or the given and then the family name.
    ///   - idColumns: The values of `--id-column`.
    package init(path: String, nameColumns: [String] = [], idColumns: [String] = []) throws(PlainError) {
        guard let file = FileHandle(forReadingAtPath: path), FileFacts(path)?.kind != .folder else {
            throw PlainError("Cannot read \(path). Specify a gradebook that was exported as CSV.")
        }
        let data = try? file.read(upToCount: Self.maxFileBytes + 1)
        let table = try RosterTable(bytes: Array(data ?? Data()), name: path, maxBytes: Self.maxFileBytes)
        // Canvas needs its own identifiers for the import.
        let replacesIdentifiers = !idColumns.isEmpty && table.header.platform != .canvas
        var roles: [ColumnRole?] = table.roles.map { role in
            let isReplaced = role == .identifier ? replacesIdentifiers : !nameColumns.isEmpty
            return isReplaced ? nil : role
        }
        let nameRoles: [ColumnRole] = nameColumns.count == 1 ? [.fullName] : [.givenName, .familyName]
        var chosen: [Int: ColumnRole] = [:]
        for (title, role) in Array(zip(nameColumns, nameRoles)) + idColumns.map({ ($0, .identifier) }) {
            let column = try table.column(title)
            if let earlier = chosen.updateValue(role, forKey: column), earlier != role {
                let options = role == .identifier ? "both --name-column and --id-column" : "--name-column twice"
                throw PlainError(
                    "The column \"\(table.titles[column])\" was passed to \(options). Choose two different columns.")
            }
            roles[column] = role
        }
        try self.init(table.choosing(roles)) { missing in
            switch missing {
            case .names: "Choose it with --name-column TITLE, or pass that twice for given and family names."
            case .identifier: "Choose it with --id-column TITLE."
            }
        }
    }
}

extension RosterTable {
    /// The column with this title, or with this number.
    fileprivate func column(_ text: String) throws(PlainError) -> Int {
        let found = titles.indices.filter { ColumnTitle.key(titles[$0]) == ColumnTitle.key(text) }
        if found.count == 1 { return found[0] }
        guard found.isEmpty else {
            throw PlainError("\(name) has several columns \"\(text)\". Pass a number, such as \(found[0] + 1).")
        }
        guard let number = Int(text), (1...titles.count).contains(number) else {
            throw PlainError("\(name) has no column \"\(text)\". \(columnList)")
        }
        return number - 1
    }
}
