import LabEngine
import SQLDatabase

extension Schema {
    static let assignedLabs = [implicitAssignments, visibleLabs, deductions].joined(separator: "\n")

    /// Earlier releases had classes with all labs. Such a class gets an assignment for each lab that the store knows
    /// of, and keeps `has_all_labs` until a server has added the others; see `ClassStore.assignImplicitly`.
    private static let implicitAssignments =
        "ALTER TABLE assignment ADD COLUMN is_implicit BOOLEAN NOT NULL DEFAULT FALSE;"

    /// `begun_lab` has the labs that a member could open without an assignment, and had begun before the upgrade.
    private static let visibleLabs = """
        ALTER TABLE class ADD COLUMN hides_bundled_labs BOOLEAN NOT NULL DEFAULT FALSE;
        ALTER TABLE pack DROP COLUMN hides_labs;
        CREATE TABLE begun_lab (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        """

    /// See `Schedule.gradedSince`, `ClassStore.startPractice` and `InputOutcome.deduction`.
    private static let deductions = """
        ALTER TABLE assignment ADD COLUMN graded_since INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE line ADD COLUMN deduction INTEGER NOT NULL DEFAULT 0;
        CREATE TABLE practice_start (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            started INTEGER NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        """

    /// Stores what earlier releases derived from `has_all_labs` and `hidden_lab`.
    static func keepAccessToLabs(_ db: Database) throws {
        try db.execute(
            sql: """
                UPDATE assignment SET is_implicit = TRUE
                WHERE due IS NULL AND class IN (SELECT id FROM class WHERE has_all_labs)
                    AND lab NOT IN (\(DataStore.puzzleIDs(inClass: "assignment.class")))
                """)
        try assignImplicitly(
            """
            SELECT class, lab FROM member JOIN learner USING (person) JOIN attempt ON attempt.learner = learner.id
            UNION SELECT class, lab FROM grade_override
            UNION SELECT class, item FROM pack JOIN pack_item ON pack = pack.id WHERE kind = 'lab' AND state = 'current'
            """, db)
        for row in try Row.fetchAll(db, sql: "SELECT class, result FROM upload WHERE result IS NOT NULL") {
            let result: String = try row.decode(atIndex: 1)
            guard let lab = try? JSONLine.decode(UploadedLab.self, from: result).lab else { continue }
            try assignImplicitly(
                "SELECT CAST(? AS BIGINT) AS class, CAST(? AS TEXT) AS lab",
                arguments: [try row.decode(Int64.self, atIndex: 0), lab], db)
        }
        try db.execute(
            sql: """
                INSERT INTO begun_lab (class, person, lab)
                    SELECT class, person, lab
                    FROM member JOIN learner USING (person) JOIN attempt ON attempt.learner = learner.id
                    WHERE (person, lab) NOT IN (SELECT person, lab FROM member JOIN assignment USING (class))
                        AND (class, lab) NOT IN (\(hiddenLabs))
                    ON CONFLICT DO NOTHING;
                UPDATE assignment SET graded_since = \(db.dialect.now);
                DROP TABLE hidden_lab
                """)
    }

    private struct UploadedLab: Decodable {
        let lab: String
    }

    private static let hiddenLabs = "SELECT class, lab FROM hidden_lab JOIN private_lab USING (lab)"

    /// - Parameter query: SQL with the columns `class` and `lab`.
    private static func assignImplicitly(_ query: String, arguments: StatementArguments = [], _ db: Database) throws {
        try db.execute(
            sql: """
                INSERT INTO assignment (class, lab, follows_platform, is_implicit)
                SELECT id, known.lab, adopts_dates, TRUE FROM (\(query)) AS known JOIN class ON id = known.class
                WHERE has_all_labs AND known.lab NOT IN (\(DataStore.puzzleIDs(inClass: "class.id")))
                    AND (id, known.lab) NOT IN (\(hiddenLabs))
                    AND (known.lab NOT IN (SELECT lab FROM private_lab) OR known.lab IN (
                        SELECT item FROM pack JOIN pack_item ON pack = pack.id WHERE pack.class = class.id))
                ON CONFLICT DO NOTHING
                """, arguments: arguments)
    }
}
