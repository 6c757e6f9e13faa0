extension Schema {
    /// Tables through which several servers coordinate.
    static let servers = """
        CREATE TABLE lease (
            name TEXT PRIMARY KEY NOT NULL,
            holder TEXT NOT NULL,
            expires INTEGER NOT NULL
        ) WITHOUT ROWID;
        ALTER TABLE scratch ADD COLUMN token TEXT NOT NULL DEFAULT '';
        ALTER TABLE class ADD COLUMN schedule_revision TEXT NOT NULL DEFAULT '';
        CREATE TABLE running_input (
            learner TEXT NOT NULL REFERENCES learner(id) ON DELETE CASCADE,
            name TEXT NOT NULL,
            token TEXT NOT NULL,
            version INTEGER NOT NULL,
            inputs INTEGER NOT NULL,
            text TEXT NOT NULL,
            expires INTEGER NOT NULL,
            PRIMARY KEY (learner, name)
        );
        CREATE TABLE stop_signal (
            learner TEXT NOT NULL REFERENCES learner(id) ON DELETE CASCADE,
            name TEXT NOT NULL,
            token TEXT NOT NULL,
            version INTEGER NOT NULL,
            expires INTEGER NOT NULL,
            PRIMARY KEY (learner, name)
        );
        CREATE TABLE rate_limit (
            name TEXT PRIMARY KEY NOT NULL,
            expires_ms INTEGER NOT NULL
        ) WITHOUT ROWID;
        CREATE INDEX rate_limit_by_expiry ON rate_limit (expires_ms);
        CREATE TABLE grade_preview (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            digest TEXT NOT NULL,
            expires INTEGER NOT NULL,
            content BLOB NOT NULL,
            UNIQUE (class, digest)
        );
        CREATE INDEX pending_upload ON upload (class) WHERE is_pending = TRUE;
        CREATE INDEX pending_attempt_check ON attempt_check (class) WHERE is_pending = TRUE;
        """
}
