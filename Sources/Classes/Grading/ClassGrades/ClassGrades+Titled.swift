import Classroom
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

    /// One text for each row. A learner without a match has the identifier from their platform, if any.
    func identifiers(on roster: Roster?) -> [String] {
        let matches = roster.map { RosterMatching($0, members: rows.map(\.member)).matches }
        return rows.indices.map {
            matches?[$0].entry?.identifiers.joined(separator: " ") ?? rows[$0].member.identifier ?? ""
        }
    }
}
