extension Schema {
    /// What the last replay recorded for finding signs of copying, as JSON.
    static let fingerprints = """
        ALTER TABLE attempt_check ADD COLUMN fingerprint TEXT;
        ALTER TABLE upload ADD COLUMN fingerprint TEXT;
        """
}
