extension Schema {
    /// Learning platforms that launch labs through LTI. A context is a course in the platform, and a subject its id for
    /// a person. `platform_user.name` is the name that the platform sent last. `platform_member.launched` is null for
    /// somebody who is known only from the roster.
    static let platforms = """
        CREATE TABLE tool_key (
            id TEXT PRIMARY KEY NOT NULL,
            private_key BLOB NOT NULL,
            created INTEGER NOT NULL
        );
        CREATE TABLE platform (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            name TEXT NOT NULL,
            issuer TEXT NOT NULL,
            client_id TEXT NOT NULL,
            auth_url TEXT NOT NULL,
            token_url TEXT NOT NULL,
            jwks_url TEXT NOT NULL,
            deployments TEXT NOT NULL,
            service_origins TEXT NOT NULL,
            audience TEXT,
            secret TEXT NOT NULL,
            created INTEGER NOT NULL,
            UNIQUE (issuer, client_id)
        );
        CREATE TABLE platform_user (
            platform INTEGER NOT NULL REFERENCES platform(id) ON DELETE CASCADE,
            subject TEXT NOT NULL,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            name TEXT,
            PRIMARY KEY (platform, subject)
        ) WITHOUT ROWID;
        CREATE INDEX platform_user_by_person ON platform_user (person);
        CREATE TABLE platform_context (
            class INTEGER PRIMARY KEY REFERENCES class(id) ON DELETE CASCADE,
            platform INTEGER NOT NULL REFERENCES platform(id) ON DELETE CASCADE,
            deployment TEXT NOT NULL,
            context TEXT NOT NULL,
            UNIQUE (platform, deployment, context)
        );
        CREATE TABLE platform_member (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            subject TEXT NOT NULL,
            launched INTEGER,
            PRIMARY KEY (class, person),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        CREATE INDEX platform_member_by_person ON platform_member (person);
        CREATE TABLE used_nonce (
            nonce TEXT PRIMARY KEY NOT NULL,
            expires INTEGER NOT NULL
        ) WITHOUT ROWID;
        CREATE INDEX used_nonce_by_expiry ON used_nonce (expires);
        CREATE TABLE registration_code (
            hash TEXT PRIMARY KEY NOT NULL,
            expires INTEGER NOT NULL
        ) WITHOUT ROWID;
        """
}
