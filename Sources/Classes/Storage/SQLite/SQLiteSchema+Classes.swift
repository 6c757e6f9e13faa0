extension SQLiteSchema {
    /// Tables for people and classes. Times are seconds since 1970.
    static let classTables = [people, scratch, signIn, classes, grades, help].joined(separator: "\n")

    /// `learner.id` is the name under which a person's journals are recorded, and never changes. An attempt's `learner` is
    /// its owner, and `recorded_as` the name in its journal if a merge has made them differ.
    private static let people = """
        CREATE TABLE new_learner (
            id TEXT PRIMARY KEY NOT NULL,
            since INTEGER NOT NULL,
            person INTEGER NOT NULL UNIQUE,
            name TEXT NOT NULL,
            administrator INTEGER NOT NULL DEFAULT 0
        ) WITHOUT ROWID;
        INSERT INTO new_learner (id, since, person, name)
            SELECT id, since, ROW_NUMBER() OVER (ORDER BY since, id), id FROM learner;
        DROP TABLE learner;
        ALTER TABLE new_learner RENAME TO learner;

        ALTER TABLE attempt ADD COLUMN recorded_as TEXT;
        ALTER TABLE attempt ADD COLUMN salt TEXT;
        ALTER TABLE attempt ADD COLUMN status TEXT;
        ALTER TABLE attempt ADD COLUMN last_input INTEGER;
        CREATE INDEX attempt_by_lab ON attempt (lab, seed);
        CREATE INDEX attempt_by_recorded_name ON attempt (recorded_as, lab) WHERE recorded_as IS NOT NULL;

        CREATE TABLE former_name (
            id INTEGER PRIMARY KEY,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            name TEXT NOT NULL,
            UNIQUE (person, name)
        );
        """

    private static let scratch = """
        CREATE TABLE scratch (
            id INTEGER PRIMARY KEY,
            learner TEXT NOT NULL REFERENCES learner(id) ON DELETE CASCADE,
            name TEXT NOT NULL,
            origin TEXT NOT NULL,
            length INTEGER NOT NULL,
            used INTEGER NOT NULL,
            UNIQUE (learner, name)
        );
        CREATE INDEX scratch_by_use ON scratch (used);

        CREATE TABLE scratch_line (
            scratch INTEGER NOT NULL REFERENCES scratch(id) ON DELETE CASCADE,
            n INTEGER NOT NULL,
            json TEXT NOT NULL,
            PRIMARY KEY (scratch, n)
        ) WITHOUT ROWID;
        """

    /// Only hashes of tokens are stored. The links of version 0.2.0 are `is_legacy`.
    private static let signIn = """
        ALTER TABLE link RENAME TO old_link;
        CREATE TABLE link (
            hash TEXT PRIMARY KEY NOT NULL,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            created INTEGER NOT NULL,
            was_opened INTEGER NOT NULL DEFAULT 0,
            is_legacy INTEGER NOT NULL DEFAULT 0,
            is_cookie INTEGER NOT NULL DEFAULT 1
        ) WITHOUT ROWID;
        CREATE INDEX link_by_person ON link (person);

        CREATE TABLE session (
            hash TEXT PRIMARY KEY NOT NULL,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            created INTEGER NOT NULL,
            expires INTEGER NOT NULL,
            link_key TEXT
        ) WITHOUT ROWID;
        CREATE INDEX session_by_person ON session (person);
        """

    private static let classes = """
        CREATE TABLE class (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            name TEXT NOT NULL,
            code TEXT NOT NULL UNIQUE,
            secret TEXT NOT NULL,
            admission TEXT NOT NULL,
            has_all_labs INTEGER NOT NULL,
            counts_home_work INTEGER NOT NULL,
            time_zone TEXT NOT NULL,
            created INTEGER NOT NULL
        );

        CREATE TABLE member (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            role TEXT NOT NULL,
            joined INTEGER NOT NULL,
            roster_key TEXT,
            PRIMARY KEY (class, person)
        ) WITHOUT ROWID;
        CREATE INDEX member_by_person ON member (person);

        CREATE TABLE assignment (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            due INTEGER,
            PRIMARY KEY (class, lab)
        ) WITHOUT ROWID;

        CREATE TABLE extension (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            due INTEGER NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;

        CREATE TABLE roster (
            class INTEGER PRIMARY KEY REFERENCES class(id) ON DELETE CASCADE,
            file_name TEXT NOT NULL,
            content BLOB NOT NULL,
            uploaded INTEGER NOT NULL
        );
        """

    /// `counts` is the instructor's decision on an upload, if there is one. Rows with `is_pending` wait for their replay.
    private static let grades = """
        CREATE TABLE upload (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            person INTEGER,
            file_name TEXT NOT NULL,
            digest TEXT NOT NULL,
            uploaded INTEGER NOT NULL,
            counts INTEGER,
            is_pending INTEGER NOT NULL,
            result TEXT,
            content BLOB NOT NULL,
            UNIQUE (class, digest),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE INDEX upload_by_member ON upload (class, person);

        CREATE TABLE attempt_check (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            attempt INTEGER NOT NULL REFERENCES attempt(id) ON DELETE CASCADE,
            is_pending INTEGER NOT NULL,
            inputs INTEGER,
            points INTEGER,
            problem TEXT,
            PRIMARY KEY (class, attempt)
        ) WITHOUT ROWID;
        CREATE INDEX attempt_check_by_attempt ON attempt_check (attempt);

        CREATE TABLE replay_run (
            class INTEGER PRIMARY KEY REFERENCES class(id) ON DELETE CASCADE,
            total INTEGER NOT NULL,
            verified INTEGER
        );

        CREATE TABLE grade_column (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            target TEXT,
            max_points REAL,
            PRIMARY KEY (class, lab)
        ) WITHOUT ROWID;

        CREATE TABLE replaced_grade (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            old_grade TEXT NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        """

    private static let help = """
        CREATE TABLE help_request (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            step INTEGER NOT NULL,
            text TEXT NOT NULL,
            inputs TEXT NOT NULL DEFAULT '',
            asked INTEGER NOT NULL,
            reply TEXT,
            replied INTEGER,
            is_closed INTEGER NOT NULL DEFAULT 0,
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE INDEX help_request_by_member ON help_request (class, person, lab);
        """
}
