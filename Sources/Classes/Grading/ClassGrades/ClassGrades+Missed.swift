import Classroom
import Storage

/// Missed work counts as 0 in a learner's total, so a learning platform gets that 0 too.
extension ClassGrades {
    /// For each row, the labs that have closed for its learner without a grade, and without work that may still count.
    package var missedLabs: [Set<String>] {
        let replaying = Set(uploads.filter(\.isPending).compactMap(\.person))
        let accounts = Dictionary(grouping: rows, by: \.member.nameKey)
        return rows.map { row in
            let person = row.member.person.id
            guard !replaying.contains(person) else { return [] }
            let duplicates = accounts[row.member.nameKey, default: []].filter { $0.mayBeMerged(with: row) }
            let missed = labs.map(\.id).filter { lab in
                (row.grades[lab]?.isEmpty ?? true) && hasClosed(lab, for: person)
                    && duplicates.allSatisfy { $0.grades[lab] == nil }
            }
            return Set(missed)
        }
    }

    /// The end of the class brings the closing date forward, unless the lab had not opened by then.
    private func hasClosed(_ lab: String, for person: PersonID) -> Bool {
        guard let closes = schedule.cutoffs(of: lab, for: person).closes else { return false }
        guard let ended = schedule.labClass.ended, ended <= now else { return closes < now }
        let examOpens: Int64? = schedule.exams[lab].map { ExamSitting($0, of: person, in: schedule).opens }
        let opens: Int64 = examOpens ?? schedule.rules(of: lab)?.opens ?? .min
        return closes < ended || (schedule.labClass.endClosesOpenLabs && opens <= ended)
    }

    /// The gradebook with each row's missed work, and the grades of earlier files that no longer apply.
    func gradebookForImport(after exported: [ExportedGrade]) -> Gradebook {
        let earlier = Dictionary(grouping: exported, by: \.person)
        var result = gradebook
        for (index, missed) in missedLabs.enumerated() {
            result.rows[index].missed = missed
            for export in earlier[rows[index].member.person.id] ?? [] {
                // If the server was started without the lab's folder, work can look like a modified copy.
                let grade: LabGrade? = rows[index].grades[export.lab]
                let hasGrade: Bool = grade.map { $0.points != nil || $0.hasModifiedCopy && !$0.isExcused } ?? false
                guard !hasGrade, labs.contains(where: { $0.id == export.lab }) else { continue }
                result.rows[index].withdrawn[export.lab] = export.written.isEmpty ? export.replaced : export.written
            }
        }
        return result
    }
}

extension ClassStore {
    /// Adds the members whose work decides whether these people have missed a lab.
    func withNamesakes(_ people: [PersonID], in classID: ClassID) throws(StoreError) -> [PersonID] {
        let accounts = Dictionary(grouping: try members(of: classID), by: \.nameKey)
        let wanted = Set(people)
        let groups: [[PersonID]] = accounts.values.map { $0.map(\.person.id) }
        return wanted.union(groups.filter { !wanted.isDisjoint(with: $0) }.joined()).sorted()
    }
}

extension Member {
    fileprivate var nameKey: String { NameWords.identifier(Namesakes.enteredName(of: person.name)) }
}

extension ClassGrades.Row {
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
