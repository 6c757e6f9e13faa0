extension Schema {
    /// See `LabClass.awaitsRules` and `Member.identifier`.
    static let platformCourses = """
        ALTER TABLE class ADD COLUMN awaits_rules BOOLEAN NOT NULL DEFAULT FALSE;
        ALTER TABLE platform_member ADD COLUMN identifier TEXT;
        """
}
