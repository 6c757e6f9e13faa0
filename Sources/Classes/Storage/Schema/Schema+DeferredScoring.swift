extension Schema {
    /// See `Assignment.checksPerStep`, `JournalHeader.scoring` and `CodeDraft`. An exam that somebody has started or
    /// graded keeps its scoring.
    static let deferredScoring = """
        ALTER TABLE attempt ADD COLUMN scoring TEXT;
        ALTER TABLE assignment ADD COLUMN checks_per_step INTEGER;
        UPDATE assignment SET checks_per_step = 3 WHERE exam IS NOT NULL
            AND (class, exam) NOT IN (SELECT class, exam FROM exam_start)
            AND (class, exam) NOT IN (SELECT class, lab FROM grade_override)
            AND (class, exam) NOT IN (SELECT class, exam FROM exam_time WHERE is_retake);
        CREATE TABLE code_draft (
            attempt INTEGER NOT NULL REFERENCES attempt(id) ON DELETE CASCADE,
            exercise INTEGER NOT NULL,
            step INTEGER NOT NULL,
            inputs INTEGER NOT NULL,
            clock INTEGER NOT NULL,
            text TEXT NOT NULL,
            is_tried BOOLEAN NOT NULL DEFAULT FALSE,
            PRIMARY KEY (attempt, exercise)
        );
        """
}
