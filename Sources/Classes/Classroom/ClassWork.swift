import LabEngine
import SQLDatabase
package import Storage

/// A stored attempt of a member of a class.
package struct MemberAttempt: Sendable, Hashable {
    package let person: PersonID
    package var attempt: SavedAttempt
    package var status: AttemptStatus
    package let origin: AttemptOrigin
    /// Whether an instructor lets it count regardless of its origin and the assignment's rules.
    package let isAccepted: Bool
    /// When its time ended, if the learner has been given a retake since.
    package let cutoff: Int64?
    /// Its due date at that time, if that was earlier.
    package let dueCutoff: Int64?
    /// The number of the last step that was given up while the solutions were withheld, or 0.
    package var cappedSteps: Int
    /// How many of its written answers' versions also count in other attempts. Nil if it only has its own answers, like
    /// every attempt that was started after version 0.5.0.
    package let sharedAnswers: Int?
    /// Without their texts. Only `StoredWork` loads them.
    package var drafts: [Draft] = []

    /// The solved state is only shown in the next step, so giving up the last one caps nothing.
    package var capsOthers: Bool { status.steps.dropLast().prefix(cappedSteps).contains { $0.gaveUp != nil } }

    /// Whether it is shown on the dashboard and verified with the class.
    package var isInClass: Bool { origin != .other || isAccepted }
}

/// How much a class has worked on a lab.
package struct LabActivity: Sendable, Hashable {
    /// After this long without an input, a learner is no longer working, and so not stuck.
    package static let awaySeconds: Int64 = 30 * 60

    /// The learners who have opened it.
    package let started: Int
    /// The number of those learners who have entered something within `awaySeconds`.
    package let active: Int
    /// When somebody last opened it or entered something, in seconds since 1970.
    package let last: Int64
}

extension ClassStore {
    /// CROSS JOIN makes SQLite start from the members of the class.
    private static let learnersAttempts = """
        FROM member CROSS JOIN learner CROSS JOIN attempt
        LEFT JOIN class_attempt ON class_attempt.attempt = attempt.id AND class_attempt.class = member.class
        WHERE member.class = ? AND member.role = '\(Role.learner.rawValue)' AND learner.person = member.person
        AND attempt.learner = learner.id
        """

    /// The attempts of the class's learners, oldest first, on one lab or on all. Practice and work in other classes are
    /// included.
    ///
    /// An attempt whose journal is damaged and that has no status is left out.
    package func attempts(in classID: ClassID, lab: String? = nil, people: [PersonID]? = nil) throws(StoreError)
        -> [MemberAttempt]
    {
        // An attempt without a class would be adopted if its lab were assigned, which a preview has to show.
        let origin = """
            COALESCE(origin, CASE WHEN \(DataStore.hasNoClass)
                AND (SELECT ended IS NULL FROM class WHERE class.id = member.class) THEN 'regular' END) AS origin
            """
        let query =
            "SELECT member.person, \(origin), is_accepted, cutoff, due_cutoff, attempt.* \(Self.learnersAttempts)"
            + (lab == nil ? "" : " AND attempt.lab = ?2")
        let rows = try progress.read { db in
            let owners: String = db.dialect.isAmong("member.person", people)
            return try Row.fetchAll(db, sql: "\(query) AND \(owners) ORDER BY attempt.id", arguments: [classID, lab])
        }
        // Rows are decoded after the transaction, so that inputs can be saved in the meantime.
        var attempts: [MemberAttempt] = []
        attempts.reserveCapacity(rows.count)
        for row in rows {
            if let attempt = try? MemberAttempt(row) {
                attempts.append(attempt)
            } else if let attempt = try progress.read({ db in try MemberAttempt(row, journalIn: db) }) {
                attempts.append(attempt)
            }
        }
        return attempts
    }

    /// The drafts of the class's learners without their texts, by attempt, oldest first.
    package func drafts(in classID: ClassID, people: [PersonID]?) throws(StoreError) -> [Int64: [Draft]] {
        try progress.read { db in
            let query = """
                SELECT attempt, question, draft.number, digest, clock, '' AS text
                FROM member CROSS JOIN learner CROSS JOIN attempt CROSS JOIN draft
                WHERE attempt.id = draft.attempt AND learner.id = attempt.learner AND member.person = learner.person
                    AND member.class = ? AND \(db.dialect.isAmong("member.person", people))
                ORDER BY draft.number
                """
            var drafts: [Int64: [Draft]] = [:]
            for row in try Row.fetchAll(db, sql: query, arguments: [classID]) {
                drafts[try row.decode(Int64.self, atIndex: 0), default: []].append(try Draft(row))
            }
            return drafts
        }
    }

    /// By lab.
    package func activity(in classID: ClassID, now: Int64) throws(StoreError) -> [String: LabActivity] {
        try progress.read { db in
            let query = """
                SELECT attempt.lab, COUNT(DISTINCT member.person) AS started,
                    COUNT(DISTINCT CASE WHEN last_input > ? THEN member.person END) AS active,
                    MAX(COALESCE(last_input, began)) AS last
                \(Self.learnersAttempts) AND (origin <> 'other' OR is_accepted) GROUP BY attempt.lab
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
    package func namesWithoutAttempts() throws(StoreError) -> [String] {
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
    /// Nil if the row has no usable status, and none can be derived from its journal in `db`.
    fileprivate init?(_ row: Row, journalIn db: Database? = nil) throws {
        let attempt: SavedAttempt = try DataStore.attempt(row)
        let stored: String? = try row.decode(forColumn: "status")
        let status: AttemptStatus? =
            stored.flatMap(AttemptStatus.init(stored:))
            ?? db.flatMap { try? DataStore.status(of: attempt.id, stored: nil, $0) }
        guard let status else { return nil }
        let origin: String? = try row.decode(forColumn: "origin")
        self.init(
            person: try row.decode(forColumn: "person"), attempt: attempt, status: status,
            origin: origin.flatMap(AttemptOrigin.init) ?? .other,
            isAccepted: try row.decode(Bool?.self, forColumn: "is_accepted") ?? false,
            cutoff: try row.decode(forColumn: "cutoff"), dueCutoff: try row.decode(forColumn: "due_cutoff"),
            cappedSteps: try row.decode(forColumn: "capped_steps"),
            sharedAnswers: try row.decode(forColumn: "shared_answers"))
    }
}
