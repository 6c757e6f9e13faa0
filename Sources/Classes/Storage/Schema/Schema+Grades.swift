extension Schema {
    /// `launch_role` and `roster_role` are the roles that a platform has sent; see `PlatformRoles`. `shown` is what the
    /// platform made of our last score if it changed it, such as `0.32/10`.
    static let grades = """
        ALTER TABLE platform_member ADD COLUMN launch_role TEXT;
        ALTER TABLE platform_member ADD COLUMN roster_role TEXT;
        ALTER TABLE score ADD COLUMN shown TEXT;
        """
}
