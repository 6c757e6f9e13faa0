import Classroom
import Storage

/// Missed work counts as 0 in a learner's total, so a learning platform gets that 0 too.
extension ClassGrades {
    /// For each row, the labs that have closed for its learner without a grade, and without work that may still count.
    package var missedLabs: [Set<String>] {
        let end = min(now, schedule.labClass.ended ?? now)
        let replaying = Set(uploads.filter(\.isPending).compactMap(\.person))
        let accounts = Dictionary(grouping: rows, by: \.nameKey)
        return rows.map { row in
            let person = row.member.person.id
            guard !replaying.contains(person) else { return [] }
            let duplicates = accounts[row.nameKey, default: []].filter { $0.mayBeMerged(with: row) }
            let missed = labs.map(\.id).filter { lab in
                (row.grades[lab]?.isEmpty ?? true) && schedule.cutoffs(of: lab, for: person).closes ?? .max < end
                    && duplicates.allSatisfy { $0.grades[lab] == nil }
            }
            return Set(missed)
        }
    }

    /// The gradebook with each row's missed work, for an import.
    var gradebookWithMissedLabs: Gradebook {
        var result = gradebook
        for (index, labs) in missedLabs.enumerated() { result.rows[index].missed = labs }
        return result
    }
}

extension ClassGrades.Row {
    fileprivate var nameKey: String { NameWords.identifier(Namesakes.enteredName(of: member.person.name)) }

    /// Namesakes are two people if a roster or a platform has identified both.
    fileprivate func mayBeMerged(with other: Self) -> Bool {
        member.person.id != other.member.person.id
            && [member, other.member].contains { $0.rosterKey == nil && $0.identifier == nil }
    }
}

extension LabGrade {
    /// Whether there is neither a grade, nor work that waits for a decision or a replay.
    fileprivate var isEmpty: Bool {
        let hasUpload = omissions.contains { if case .upload = $0 { true } else { false } }
        return workPoints == nil && override == nil && !hasModifiedCopy && !hasUpload
    }
}
