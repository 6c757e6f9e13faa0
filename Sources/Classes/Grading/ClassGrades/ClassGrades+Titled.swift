import DataFiles

extension ClassGrades {
    /// The plain table for people to read: with the labs' titles, and each learner's IDs if there is a roster.
    package func titledTable(roster: Roster?) -> GradebookTable {
        var table = gradebook.spreadsheet().rows
        for (index, lab) in labs.enumerated() {
            let isUnique = labs.count { $0.title == lab.title } == 1
            table[0][index + 1] = CSVText.plain(isUnique ? lab.title : "\(lab.title) (\(lab.id))")
        }
        if let roster {
            for (index, cell) in (["roster IDs", ""] + identifiers(on: roster)).enumerated() {
                table[index].insert(CSVText.plain(cell), at: 1)
            }
        }
        return GradebookTable(rows: table)
    }

    /// One text for each row; empty for a learner without a match.
    func identifiers(on roster: Roster) -> [String] {
        RosterMatching(roster, members: rows.map(\.member)).matches.map {
            $0.entry?.identifiers.joined(separator: " ") ?? ""
        }
    }
}
