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
    }

    private let key: Key
    private let person: PersonID
    /// Nil if the score must not be sent after all: its learner has left, is excused or is staff now, its column is
    /// gone, or its class has ended.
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
        let items: [(id: Int64, lab: String)] = try rows(
            "SELECT id, lab FROM line_item WHERE class = ? AND NOT is_deleted"
        )
        .map { (try $0.decode(atIndex: 0), try $0.decode(atIndex: 1)) }.filter {
            schedule.hasGradedColumn($0.lab) && schedule.labClass.ended == nil
        }
        let learners = """
            SELECT person, subject FROM platform_member JOIN member USING (class, person)
                LEFT JOIN roster_entry USING (class, person)
            WHERE class = ? AND role = '\(Role.learner.rawValue)' AND \(people) AND NOT COALESCE(has_left, FALSE)
            """
        var updates: [ScoreUpdate] = []
        for row in try rows(learners) {
            let (person, subject): (PersonID, String) = (try row.decode(atIndex: 0), try row.decode(atIndex: 1))
            for item in items {
                if let override = schedule.overrides[person]?[item.lab], override.share == nil { continue }
                let key = Key(lineItem: item.id, subject: subject)
                let old: Queued? = queued.removeValue(forKey: key)
                // If no work counts any more, the platform must not keep the points.
                let withdrawn: GradeToSend? = old.map { GradeToSend(points: 0, maxPoints: $0.maxPoints, reached: nil) }
                guard let grade = grades[person]?[item.lab] ?? withdrawn, grade.maxPoints > 0,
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
