extension PostgresSchema {
    /// The tables of `Schema.baselineVersion`, in the notation of `Schema.Migration`.
    static let baseline = """
        CREATE TABLE setting (
            name TEXT PRIMARY KEY NOT NULL,
            value TEXT NOT NULL
        );
        CREATE TABLE learner (
            id TEXT PRIMARY KEY NOT NULL,
            since INTEGER NOT NULL,
            person INTEGER NOT NULL UNIQUE,
            name TEXT NOT NULL,
            administrator BOOLEAN NOT NULL DEFAULT FALSE
        );
        CREATE TABLE former_name (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            name TEXT NOT NULL,
            UNIQUE (person, name)
        );
        CREATE TABLE link (
            hash TEXT PRIMARY KEY NOT NULL,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            created INTEGER NOT NULL,
            was_opened BOOLEAN NOT NULL DEFAULT FALSE,
            is_legacy BOOLEAN NOT NULL DEFAULT FALSE,
            is_cookie BOOLEAN NOT NULL DEFAULT TRUE
        );
        CREATE INDEX link_by_person ON link (person);
        CREATE TABLE session (
            hash TEXT PRIMARY KEY NOT NULL,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            created INTEGER NOT NULL,
            expires INTEGER NOT NULL,
            link_key TEXT
        );
        CREATE INDEX session_by_person ON session (person);
        CREATE TABLE logic (
            hash TEXT PRIMARY KEY NOT NULL,
            lab TEXT NOT NULL,
            texts TEXT NOT NULL
        );
        CREATE TABLE lab_file (
            hash TEXT PRIMARY KEY NOT NULL,
            content BLOB NOT NULL
        );
        CREATE TABLE logic_file (
            logic TEXT NOT NULL REFERENCES logic(hash) ON DELETE CASCADE,
            file TEXT NOT NULL REFERENCES lab_file(hash),
            PRIMARY KEY (logic, file)
        );
        CREATE TABLE attempt (
            id INTEGER PRIMARY KEY,
            learner TEXT NOT NULL REFERENCES learner(id) ON DELETE CASCADE,
            course TEXT NOT NULL,
            lab TEXT NOT NULL,
            mode TEXT NOT NULL,
            seed TEXT NOT NULL,
            practice BOOLEAN NOT NULL,
            number INTEGER NOT NULL,
            options TEXT NOT NULL,
            behaviour INTEGER NOT NULL,
            logic TEXT NOT NULL REFERENCES logic(hash),
            text TEXT NOT NULL,
            began INTEGER NOT NULL,
            selected BOOLEAN NOT NULL DEFAULT FALSE,
            recorded_as TEXT,
            salt TEXT,
            status TEXT,
            last_input INTEGER,
            UNIQUE (learner, course, lab, mode, seed, practice, number)
        );
        CREATE INDEX attempt_by_lab ON attempt (lab, seed);
        CREATE INDEX attempt_by_recorded_name ON attempt (recorded_as, lab) WHERE recorded_as IS NOT NULL;
        CREATE TABLE line (
            attempt INTEGER NOT NULL REFERENCES attempt(id) ON DELETE CASCADE,
            n INTEGER NOT NULL,
            json TEXT NOT NULL,
            PRIMARY KEY (attempt, n)
        );
        CREATE TABLE scratch (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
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
        );
        CREATE TABLE class (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            name TEXT NOT NULL,
            code TEXT NOT NULL UNIQUE,
            secret TEXT NOT NULL,
            admission TEXT NOT NULL,
            has_all_labs BOOLEAN NOT NULL,
            counts_home_work BOOLEAN NOT NULL,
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
        );
        CREATE INDEX member_by_person ON member (person);
        CREATE TABLE assignment (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            lab TEXT NOT NULL,
            due INTEGER,
            PRIMARY KEY (class, lab)
        );
        CREATE TABLE extension (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            due INTEGER NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE TABLE roster (
            class INTEGER PRIMARY KEY REFERENCES class(id) ON DELETE CASCADE,
            file_name TEXT NOT NULL,
            content BLOB NOT NULL,
            uploaded INTEGER NOT NULL
        );
        CREATE TABLE upload (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            person INTEGER,
            file_name TEXT NOT NULL,
            digest TEXT NOT NULL,
            uploaded INTEGER NOT NULL,
            counts BOOLEAN,
            is_pending BOOLEAN NOT NULL,
            result TEXT,
            content BLOB NOT NULL,
            UNIQUE (class, digest),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE INDEX upload_by_member ON upload (class, person);
        CREATE TABLE attempt_check (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            attempt INTEGER NOT NULL REFERENCES attempt(id) ON DELETE CASCADE,
            is_pending BOOLEAN NOT NULL,
            inputs INTEGER,
            points INTEGER,
            problem TEXT,
            PRIMARY KEY (class, attempt)
        );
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
        );
        CREATE TABLE replaced_grade (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            old_grade TEXT NOT NULL,
            PRIMARY KEY (class, person, lab),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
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
            is_closed BOOLEAN NOT NULL DEFAULT FALSE,
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE INDEX help_request_by_member ON help_request (class, person, lab);
        CREATE TABLE pack (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            name TEXT NOT NULL,
            file_name TEXT NOT NULL,
            digest TEXT NOT NULL,
            size INTEGER NOT NULL,
            state TEXT NOT NULL,
            uploader_classes TEXT NOT NULL,
            uploaded INTEGER NOT NULL,
            retired INTEGER,
            progress TEXT,
            report TEXT
        );
        CREATE INDEX pack_by_class ON pack (class);
        CREATE TABLE pack_part (
            pack INTEGER NOT NULL REFERENCES pack(id) ON DELETE CASCADE,
            n INTEGER NOT NULL,
            bytes BLOB NOT NULL,
            PRIMARY KEY (pack, n)
        );
        CREATE TABLE pack_item (
            pack INTEGER NOT NULL REFERENCES pack(id) ON DELETE CASCADE,
            kind TEXT NOT NULL,
            item TEXT NOT NULL,
            logic TEXT,
            PRIMARY KEY (pack, kind, item)
        );
        CREATE INDEX pack_item_by_id ON pack_item (kind, item);
        CREATE TABLE private_lab (lab TEXT PRIMARY KEY NOT NULL);
        """
}
