extension Schema {
    static let assignments = [rules, classWork, gradeRecords, regrades, fractionalScores].joined(separator: "\n")

    /// The defaults are the rules of earlier releases. Those also offered solutions before a due date, and ignored the
    /// dates of platforms. `max_points` depends on the server's labs, so `ClassGrader` fills it in.
    private static let rules = """
        ALTER TABLE assignment ADD COLUMN is_graded BOOLEAN NOT NULL DEFAULT TRUE;
        ALTER TABLE assignment ADD COLUMN is_exam BOOLEAN NOT NULL DEFAULT FALSE;
        ALTER TABLE assignment ADD COLUMN opens INTEGER;
        ALTER TABLE assignment ADD COLUMN closes INTEGER;
        ALTER TABLE assignment ADD COLUMN late_percent INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE assignment ADD COLUMN max_attempts INTEGER;
        ALTER TABLE assignment ADD COLUMN minutes INTEGER;
        ALTER TABLE assignment ADD COLUMN modes TEXT NOT NULL DEFAULT 'challenge demo expert lab';
        ALTER TABLE assignment ADD COLUMN has_hints BOOLEAN NOT NULL DEFAULT TRUE;
        ALTER TABLE assignment ADD COLUMN solutions TEXT NOT NULL DEFAULT 'after-close';
        ALTER TABLE assignment ADD COLUMN max_points REAL;
        ALTER TABLE assignment ADD COLUMN platform_due INTEGER;
        ALTER TABLE assignment ADD COLUMN follows_platform BOOLEAN NOT NULL DEFAULT FALSE;
        UPDATE assignment SET solutions = 'open' WHERE due IS NOT NULL;
        ALTER TABLE class ADD COLUMN ended INTEGER;
        ALTER TABLE class ADD COLUMN adopts_dates BOOLEAN NOT NULL DEFAULT TRUE;
        UPDATE class SET adopts_dates = FALSE;
        CREATE TABLE allowance (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            extra_days INTEGER NOT NULL,
            extra_percent INTEGER NOT NULL,
            PRIMARY KEY (class, person),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        CREATE TABLE exam_time (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            extra_minutes INTEGER NOT NULL,
            ends INTEGER,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        ALTER TABLE pack ADD COLUMN hides_labs BOOLEAN NOT NULL DEFAULT FALSE;
        CREATE TABLE hidden_lab (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            PRIMARY KEY (class, lab)
        ) WITHOUT ROWID;
        CREATE TABLE platform_due (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            due INTEGER NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        """

    /// `origin` is an `AttemptOrigin`. Existing attempts stay in every class that has their learner and their lab.
    /// `lost_class` marks the attempts of a deleted class, so that no other class adopts them. `cutoff` is when the
    /// time of an attempt ended before a retake. `unchecked` has the points that a check would have added.
    /// `capped_steps` is the number of the last step that was given up while the solutions were withheld.
    private static let classWork = """
        ALTER TABLE attempt ADD COLUMN lost_class BOOLEAN NOT NULL DEFAULT FALSE;
        ALTER TABLE attempt ADD COLUMN capped_steps INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE line ADD COLUMN unchecked INTEGER NOT NULL DEFAULT 0;
        CREATE TABLE class_attempt (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            attempt INTEGER NOT NULL REFERENCES attempt(id) ON DELETE CASCADE,
            origin TEXT NOT NULL,
            is_accepted BOOLEAN NOT NULL DEFAULT FALSE,
            cutoff INTEGER,
            PRIMARY KEY (attempt, class)
        ) WITHOUT ROWID;
        CREATE INDEX class_attempt_by_class ON class_attempt (class);
        INSERT INTO class_attempt (class, attempt, origin)
            SELECT class.id, attempt.id, 'regular'
            FROM class JOIN member ON member.class = class.id JOIN learner ON learner.person = member.person
                JOIN attempt ON attempt.learner = learner.id
            WHERE has_all_labs OR attempt.lab IN (SELECT lab FROM assignment WHERE assignment.class = class.id);
        CREATE TABLE demo_view (
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            watched INTEGER NOT NULL,
            PRIMARY KEY (person, lab)
        ) WITHOUT ROWID;
        """

    /// An override without a share excuses the learner. `exported_grade` has what the last download wrote into a cell,
    /// and what that cell has in the current roster.
    private static let gradeRecords = """
        CREATE TABLE grade_override (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            share REAL,
            reason TEXT NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        CREATE TABLE grade_history (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            changed INTEGER NOT NULL,
            author INTEGER REFERENCES learner(person) ON DELETE SET NULL DEFERRABLE,
            reason TEXT NOT NULL,
            old_grade TEXT NOT NULL,
            new_grade TEXT NOT NULL
        );
        CREATE INDEX grade_history_by_person ON grade_history (person);
        CREATE INDEX grade_history_by_lab ON grade_history (class, lab);
        CREATE INDEX grade_history_by_author ON grade_history (author);
        CREATE TABLE exported_grade (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            written TEXT NOT NULL,
            replaced TEXT,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        ALTER TABLE grade_preview ADD COLUMN cells TEXT NOT NULL DEFAULT '[]';
        """

    /// A row is a `RegradeEntry`. `logic` is the edition that the attempt is to move to.
    private static let regrades = """
        CREATE TABLE regrade (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            attempt INTEGER NOT NULL REFERENCES attempt(id) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            logic TEXT NOT NULL,
            state TEXT NOT NULL,
            problem TEXT,
            result TEXT,
            journal TEXT,
            PRIMARY KEY (attempt, class)
        );
        CREATE INDEX regrade_by_lab ON regrade (class, lab);
        CREATE INDEX regrade_by_state ON regrade (state);
        """

    /// SQLite cannot change the type of a column.
    private static let fractionalScores = ["score", "score_log"].flatMap { table in
        ["points", "max_points"].map { column in
            """
            ALTER TABLE \(table) ADD COLUMN fraction REAL NOT NULL DEFAULT 0;
            UPDATE \(table) SET fraction = \(column);
            ALTER TABLE \(table) DROP COLUMN \(column);
            ALTER TABLE \(table) RENAME COLUMN fraction TO \(column);
            """
        }
    }.joined(separator: "\n")
}
