import SQLDatabase
import Storage

/// A difference between the gradebook and the queue.
struct ScoreUpdate {
    private struct Key: Hashable {
        let lineItem: Int64
        let subject: String
    }

    private struct Queued {
        let points: Double
        let maxPoints: Double
        let state: ScoreState

        /// Whether the platform may show a zero from us, or has yet to get the score that clears it.
        var isOwnZero: Bool { points == 0 && state != .kept && state != .suspended }
    }

    private struct Column {
        let lineItem: Int64
        let lab: String
        let isGraded: Bool
        /// Open edX accepts an empty score, but keeps the last grade.
        let canBeCleared: Bool

        init(_ row: Row, in schedule: Schedule) throws {
            let id: String = try row.decode(forColumn: "lab")
            lineItem = try row.decode(forColumn: "id")
            lab = id
            isGraded = schedule.hasGradedColumn(id)
            canBeCleared = try !row.decode(String.self, forColumn: "url").contains("/lti-ags/")
        }
    }

    private let key: Key
    private let person: PersonID
    /// Nil if the score must not be sent after all: its learner has left or is staff now, its column is gone, or its
    /// class has ended.
    private let grade: GradeToSend?

    static func all(
        for grades: [PersonID: [String: GradeToSend]], regrade: Regrade, schedule: Schedule, _ db: Database
    ) throws -> [ScoreUpdate] {
        let people: String = db.dialect.isAmong("person", regrade.people)
        let rows: (String) throws -> [Row] = { try Row.fetchAll(db, sql: $0, arguments: [regrade.classID]) }
        var queued: [Key: Queued] = [:]
        let scores = "SELECT line_item, subject, points, max_points, state FROM score WHERE class = ? AND \(people)"
        for row in try rows(scores) {
            queued[Key(lineItem: try row.decode(atIndex: 0), subject: try row.decode(atIndex: 1))] = Queued(
                points: try row.decode(atIndex: 2), maxPoints: try row.decode(atIndex: 3),
                state: ScoreState(rawValue: try row.decode(atIndex: 4)) ?? .waiting)
        }
        let items = "SELECT id, lab, url FROM line_item WHERE class = ? AND NOT is_deleted"
        let columns: [Column] =
            schedule.labClass.ended == nil ? try rows(items).map { try Column($0, in: schedule) } : []
        let learners = """
            SELECT person, subject FROM platform_member JOIN member USING (class, person)
                LEFT JOIN roster_entry USING (class, person)
            WHERE class = ? AND role = '\(Role.learner.rawValue)' AND \(people) AND NOT COALESCE(has_left, FALSE)
            """
        var updates: [ScoreUpdate] = []
        for row in try rows(learners) {
            let (person, subject): (PersonID, String) = (try row.decode(atIndex: 0), try row.decode(atIndex: 1))
            for column in columns {
                let key = Key(lineItem: column.lineItem, subject: subject)
                let isExcused: Bool = schedule.overrides[person]?[column.lab].map { $0.share == nil } ?? false
                if isExcused, !column.canBeCleared { continue }
                // A lab that is no longer graded loses its zeros, but keeps the points that were earned in it.
                guard column.isGraded || queued[key]?.isOwnZero == true else { continue }
                let old: Queued? = queued.removeValue(forKey: key)
                let current: GradeToSend? = grades[person]?[column.lab]
                let withdrawn: GradeToSend? = old.map {
                    GradeToSend(points: 0, maxPoints: column.canBeCleared ? 0 : $0.maxPoints, reached: nil)
                }
                guard current?.maxPoints != 0, let grade = current ?? withdrawn,
                    old?.points != grade.points || old?.maxPoints != grade.maxPoints || old?.state == .suspended
                else { continue }
                updates.append(ScoreUpdate(key: key, person: person, grade: grade))
            }
        }
        let unwanted: [Key] = queued.filter { ![.sent, .suspended].contains($0.value.state) }.map(\.key)
        return unwanted.map { ScoreUpdate(key: $0, person: 0, grade: nil) } + updates
    }

    /// The stamp increases by at least a second, regardless of the clock, because Moodle compares whole seconds.
    func apply(in classID: ClassID, now: Int64, _ db: Database) throws {
        guard let grade else {
            return try db.execute(
                sql: """
                    UPDATE score SET state = 'suspended', due = NULL, stamp = stamp + 1 WHERE line_item = ? AND subject = ?
                    """,
                arguments: [key.lineItem, key.subject])
        }
        try db.execute(
            sql: """
                INSERT INTO score
                    (line_item, subject, platform, class, person, points, max_points, reached, stamp, offered, state, due)
                SELECT :item, :subject, platform, class, person, :points, :max, :reached, :now, :offered, 'waiting', 0
                FROM platform_context JOIN member USING (class) WHERE class = :class AND person = :person
                ON CONFLICT (line_item, subject) DO UPDATE SET points = excluded.points, max_points = excluded.max_points,
                    reached = excluded.reached, state = 'waiting', due = excluded.due, failures = 0, problem = NULL,
                    stamp = CASE WHEN excluded.stamp > score.stamp THEN excluded.stamp ELSE score.stamp + 1 END,
                    offered = substr(replace(';' || score.offered, ';' || excluded.offered, ';'), 2) || excluded.offered
                """,
            arguments: [
                "item": key.lineItem, "subject": key.subject, "class": classID, "person": person,
                "points": grade.points,
                "max": grade.maxPoints, "reached": grade.reached, "now": now,
                "offered": QueuedScore.entry(grade.points, of: grade.maxPoints),
            ])
    }
}
