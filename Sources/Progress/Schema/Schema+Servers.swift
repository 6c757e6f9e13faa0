extension Schema {
    /// What several servers need to tell each other.
    static let servers = """
        CREATE TABLE lease (
            name TEXT PRIMARY KEY NOT NULL,
            holder TEXT NOT NULL,
            expires INTEGER NOT NULL
        ) WITHOUT ROWID;
        """
}
