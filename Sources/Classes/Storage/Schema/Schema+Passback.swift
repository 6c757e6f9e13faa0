extension Schema {
    /// Grades for platforms and rosters from them. Background work has a time at which it is `due`, or NULL.
    static let passback = [services, scores].joined(separator: "\n")

    /// `changes` counts events that may have changed any grade of the class, and `version` updates of its queued
    /// scores.
    /// A line item is a column of the platform's gradebook; `listed_in` is the address of the list that had it.
    private static let services = """
        CREATE TABLE platform_service (
            class INTEGER PRIMARY KEY REFERENCES platform_context(class) ON DELETE CASCADE,
            scopes TEXT NOT NULL DEFAULT '',
            used INTEGER NOT NULL,
            changes INTEGER NOT NULL DEFAULT 0,
            version INTEGER NOT NULL DEFAULT 0,
            regraded INTEGER NOT NULL DEFAULT 0,
            due INTEGER
        );
        CREATE INDEX platform_service_by_due ON platform_service (due);
        CREATE TABLE platform_list (
            class INTEGER NOT NULL REFERENCES platform_service(class) ON DELETE CASCADE,
            kind TEXT NOT NULL,
            url TEXT NOT NULL,
            due INTEGER,
            is_pending BOOLEAN NOT NULL DEFAULT TRUE,
            failures INTEGER NOT NULL DEFAULT 0,
            fetched INTEGER,
            length INTEGER,
            problem TEXT,
            PRIMARY KEY (class, kind)
        ) WITHOUT ROWID;
        CREATE INDEX platform_list_by_due ON platform_list (due);
        CREATE TABLE platform_outage (
            platform INTEGER PRIMARY KEY REFERENCES platform(id) ON DELETE CASCADE,
            since INTEGER NOT NULL,
            failures INTEGER NOT NULL,
            due INTEGER NOT NULL,
            problem TEXT NOT NULL
        );
        CREATE TABLE line_item (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES platform_service(class) ON DELETE CASCADE,
            url TEXT NOT NULL,
            lab TEXT NOT NULL,
            label TEXT,
            listed_in TEXT,
            is_deleted BOOLEAN NOT NULL DEFAULT FALSE,
            UNIQUE (class, url)
        );
        CREATE TABLE roster_entry (
            class INTEGER NOT NULL REFERENCES platform_service(class) ON DELETE CASCADE,
            person INTEGER NOT NULL,
            has_left BOOLEAN NOT NULL DEFAULT FALSE,
            PRIMARY KEY (class, person),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        """

    /// A `grade_change` is written with the input that causes it. `score` has the newest score of each learner and
    /// column; `offered` lists those that the platform may have from us, such as `3/25;5/25;`.
    private static let scores = """
        CREATE TABLE grade_change (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES platform_service(class) ON DELETE CASCADE,
            person INTEGER NOT NULL,
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE INDEX grade_change_by_member ON grade_change (class, person);
        CREATE TABLE score (
            line_item INTEGER NOT NULL REFERENCES line_item(id) ON DELETE CASCADE,
            subject TEXT NOT NULL,
            platform INTEGER NOT NULL,
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            points INTEGER NOT NULL,
            max_points INTEGER NOT NULL,
            reached INTEGER,
            stamp INTEGER NOT NULL,
            offered TEXT NOT NULL,
            was_sent BOOLEAN NOT NULL DEFAULT FALSE,
            replaces BOOLEAN NOT NULL DEFAULT FALSE,
            state TEXT NOT NULL,
            due INTEGER,
            failures INTEGER NOT NULL DEFAULT 0,
            problem TEXT,
            PRIMARY KEY (line_item, subject),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        CREATE INDEX score_by_member ON score (class, person);
        CREATE INDEX score_by_due ON score (platform, due) WHERE due IS NOT NULL;
        CREATE INDEX score_unsent ON score (state, stamp) WHERE state <> 'sent';
        CREATE TABLE score_log (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES platform_service(class) ON DELETE CASCADE,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            logged INTEGER NOT NULL,
            points INTEGER NOT NULL,
            max_points INTEGER NOT NULL,
            state TEXT NOT NULL,
            problem TEXT,
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        );
        CREATE INDEX score_log_by_class ON score_log (class, id);
        CREATE INDEX score_log_by_member ON score_log (class, person);
        """
}
