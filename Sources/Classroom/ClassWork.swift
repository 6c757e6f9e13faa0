import LabEngine
package import Progress
import SQLCore

/// A stored attempt of a member of a class.
package struct MemberAttempt: Sendable, Hashable {
    package let person: Int64
    package let attempt: SavedAttempt
    package let status: AttemptStatus
}

/// How much a class has worked on a lab.
package struct LabActivity: Sendable, Hashable {
    /// After this long without an input, a learner is no longer working, and so not stuck.
    package static let awaySeconds: Int64 = 30 * 60

    /// The learners who have opened it.
    package let started: Int
    /// Those of them who have entered something and are not away.
    package let active: Int
    /// When somebody last opened it or entered something, in seconds since 1970.
    package let last: Int64
}

extension ClassStore {
    private static let learnersAttempts = """
        FROM member CROSS JOIN learner CROSS JOIN attempt
        WHERE member.class = ? AND member.role = '\(Role.learner.rawValue)' AND learner.person = member.person
        AND attempt.learner = learner.id
        """

    /// The attempts of the class's learners, oldest first, on one lab or on all. Practice is included.
    ///
    /// An attempt whose journal is damaged and that has no status is left out.
    package func attempts(in classID: Int64, lab: String? = nil) throws(ProgressError) -> [MemberAttempt] {
        // With a plain `lab = ?`, SQLite would go through all attempts on the lab for each member.
        let rows = try progress.read { db in
            let query =
                "SELECT \(PackedRow.column(MemberAttempt.columns)) \(Self.learnersAttempts)"
                + (lab == nil ? "" : " AND attempt.lab || '' = ?")
            return try String.fetchAll(db, sql: query, arguments: lab.map { [classID, $0] } ?? [classID])
        }
        var attempts: [MemberAttempt] = []
        attempts.reserveCapacity(rows.count)
        for fields in rows.lazy.map(PackedRow.fields) {
            if let attempt = MemberAttempt(fields) {
                attempts.append(attempt)
            } else if let attempt = try unpackedAttempt(fields) {
                attempts.append(attempt)
            }
        }
        return attempts.indices.sorted { attempts[$0].attempt.id < attempts[$1].attempt.id }.map { attempts[$0] }
    }

    /// For the rare row that has no usable status, or the separator in one of its texts.
    private func unpackedAttempt(_ fields: [String]) throws(ProgressError) -> MemberAttempt? {
        guard let person = Int64(fields[0]), let id = Int64(fields[1]) else { return nil }
        return try progress.read { db in
            guard let row = try Row.fetchOne(db, sql: "SELECT * FROM attempt WHERE id = ?", arguments: [id]),
                let status = try? ProgressStore.status(of: id, stored: row.decode(forColumn: "status"), db)
            else { return nil }
            return MemberAttempt(person: person, attempt: try ProgressStore.attempt(row), status: status)
        }
    }

    /// By lab.
    package func activity(in classID: Int64, now: Int64) throws(ProgressError) -> [String: LabActivity] {
        try progress.read { db in
            let query = """
                SELECT attempt.lab, COUNT(DISTINCT member.person) AS started,
                    COUNT(DISTINCT CASE WHEN last_input > ? THEN member.person END) AS active,
                    MAX(COALESCE(last_input, began)) AS last
                \(Self.learnersAttempts) GROUP BY attempt.lab
                """
            var labs: [String: LabActivity] = [:]
            for row in try Row.fetchAll(db, sql: query, arguments: [now - LabActivity.awaySeconds, classID]) {
                labs[try row.decode(forColumn: "lab")] = LabActivity(
                    started: try row.decode(forColumn: "started"), active: try row.decode(forColumn: "active"),
                    last: try row.decode(forColumn: "last"))
            }
            return labs
        }
    }

    /// The learners, in any class or none, who have not opened a lab. Sorted.
    package func namesWithoutAttempts() throws(ProgressError) -> [String] {
        try progress.read { db in
            try String.fetchAll(
                db,
                sql: """
                    SELECT name FROM learner WHERE NOT administrator AND id <> ?
                    AND NOT EXISTS (SELECT 1 FROM attempt WHERE attempt.learner = learner.id)
                    AND NOT EXISTS (SELECT 1 FROM member WHERE member.person = learner.person AND role <> ?)
                    ORDER BY lower(name)
                    """,
                arguments: [SessionIdentity.unnamed, Role.learner.rawValue])
        }
    }
}

extension MemberAttempt {
    fileprivate static let columns = [
        "member.person", "attempt.id", "began", "status", "attempt.learner", "recorded_as", "lab", "course",
        "mode", "seed", "practice", "behaviour", "logic", "text", "number", "options", "salt",
    ]

    /// The fields are in the order of `columns`.
    fileprivate init?(_ fields: [String]) {
        guard fields.count == Self.columns.count, let person = Int64(fields[0]), let id = Int64(fields[1]),
            let began = Int64(fields[2]), let seed = UInt64(fields[9], radix: 16), let behaviour = Int(fields[11]),
            let number = Int(fields[14]), let status = AttemptStatus(stored: fields[3])
        else { return nil }
        let header = JournalHeader(
            lab: fields[6], course: fields[7], learner: fields[5].isEmpty ? fields[4] : fields[5], mode: fields[8],
            seed: Hex64(seed), practice: fields[10] != "0", behaviour: behaviour, logic: fields[12], text: fields[13],
            attempt: number > 1 ? number : nil, options: fields[15] == OptionOrder.drawn.rawValue ? .drawn : nil,
            salt: fields[16].isEmpty ? nil : fields[16])
        self.init(
            person: person, attempt: SavedAttempt(id: id, header: header, began: began, owner: fields[4]),
            status: status)
    }
}
