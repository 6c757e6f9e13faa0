extension Schema {
    /// The bytes of the lines that were appended, for `Quota`. Those of earlier releases are not counted.
    static let quotas = """
        ALTER TABLE attempt ADD COLUMN line_bytes INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE scratch ADD COLUMN line_bytes INTEGER NOT NULL DEFAULT 0;
        """
}
