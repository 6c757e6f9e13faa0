extension Schema {
    /// `launch_role` and `roster_role` are the roles that a platform has sent; see `PlatformRoles`.
    ///
    /// `shown` is the grade that the platform reported for our last score, if it differs, such as `0.32/10`. `previous`
    /// is set until an accepted score has been read back: the platform's earlier grade, or empty if it had none.
    static let platformReplies = """
        ALTER TABLE platform_member ADD COLUMN launch_role TEXT;
        ALTER TABLE platform_member ADD COLUMN roster_role TEXT;
        ALTER TABLE score ADD COLUMN shown TEXT;
        ALTER TABLE score ADD COLUMN previous TEXT;
        """
}
