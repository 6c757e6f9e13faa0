extension Schema {
    /// See `ExamAdjustment`. A row without a person concerns everybody. Earlier releases stored minutes that were added
    /// after the start as the time until which the learner could work.
    static let examAdjustments = """
        CREATE TABLE exam_adjustment (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            exam TEXT NOT NULL,
            person INTEGER REFERENCES learner(person) ON DELETE CASCADE,
            kind TEXT NOT NULL,
            seconds INTEGER NOT NULL,
            earliest_end INTEGER,
            made INTEGER NOT NULL
        );
        CREATE INDEX exam_adjustment_by_exam ON exam_adjustment (class, exam);
        CREATE INDEX exam_adjustment_by_person ON exam_adjustment (person);
        INSERT INTO exam_adjustment (class, exam, person, kind, seconds, made)
            SELECT class, exam, person, 'minutes', extra_minutes * 60, 0 FROM exam_time WHERE extra_minutes > 0;
        INSERT INTO exam_adjustment (class, exam, person, kind, seconds, earliest_end, made)
            SELECT class, exam, person, 'minutes', 0, ends, 0 FROM exam_time WHERE ends IS NOT NULL;
        ALTER TABLE exam_time DROP COLUMN extra_minutes;
        ALTER TABLE exam_time DROP COLUMN ends;
        DELETE FROM exam_time WHERE due IS NULL AND extra_days = 0 AND NOT is_retake;
        """
}
