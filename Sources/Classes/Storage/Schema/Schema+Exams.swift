extension Schema {
    static let exams = [examTables, examsOfOneLab].joined(separator: "\n")

    /// See `Exam`, `ExamTime` and `ExamEvent`. An event without a person concerns everybody.
    private static let examTables = """
        CREATE TABLE exam (
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            id TEXT NOT NULL,
            number INTEGER NOT NULL,
            title TEXT,
            start_code TEXT,
            PRIMARY KEY (class, id)
        ) WITHOUT ROWID;
        CREATE TABLE exam_start (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            exam TEXT NOT NULL,
            started INTEGER NOT NULL,
            PRIMARY KEY (class, person, exam),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        CREATE TABLE exam_event (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            exam TEXT NOT NULL,
            person INTEGER REFERENCES learner(person) ON DELETE CASCADE,
            happened INTEGER NOT NULL,
            author INTEGER REFERENCES learner(person) ON DELETE SET NULL DEFERRABLE,
            text TEXT NOT NULL
        );
        CREATE INDEX exam_event_by_exam ON exam_event (class, exam);
        CREATE INDEX exam_event_by_person ON exam_event (person);
        CREATE INDEX exam_event_by_author ON exam_event (author);
        ALTER TABLE assignment ADD COLUMN exam TEXT;
        ALTER TABLE assignment ADD COLUMN part INTEGER NOT NULL DEFAULT 0;
        CREATE INDEX exam_part_by_lab ON assignment (lab) WHERE exam IS NOT NULL;
        ALTER TABLE exam_time RENAME COLUMN lab TO exam;
        ALTER TABLE exam_time ADD COLUMN opens INTEGER;
        ALTER TABLE exam_time ADD COLUMN due INTEGER;
        ALTER TABLE exam_time ADD COLUMN is_retake BOOLEAN NOT NULL DEFAULT FALSE;
        ALTER TABLE exam_time ADD COLUMN extra_days INTEGER NOT NULL DEFAULT 0;
        """

    /// An assignment under exam conditions becomes an exam with the id of its lab, which its columns and links have.
    private static let examsOfOneLab = """
        INSERT INTO exam (class, id, number, start_code)
            SELECT class, lab, ROW_NUMBER() OVER (PARTITION BY class ORDER BY lab), start_code
            FROM assignment WHERE is_exam;
        UPDATE assignment SET exam = lab WHERE is_exam;
        INSERT INTO exam_start (class, person, exam, started)
            SELECT class, person, exam, MIN(began)
            FROM class_attempt JOIN attempt ON attempt.id = class_attempt.attempt
                JOIN learner ON learner.id = attempt.learner JOIN member USING (class, person)
                JOIN assignment USING (class, lab)
            WHERE is_exam AND origin = 'exam' AND NOT practice AND mode <> 'demo' AND modes LIKE '%' || mode || '%'
            GROUP BY class, person, exam;
        INSERT INTO exam_event (class, exam, person, happened, text)
            SELECT class, exam, person, started, 'Started' FROM exam_start;
        INSERT INTO exam_time (class, person, exam, extra_minutes, due)
            SELECT class, person, lab, 0, due FROM extension WHERE (class, lab) IN (SELECT class, id FROM exam)
            ON CONFLICT (class, person, exam) DO UPDATE SET due = excluded.due;
        DELETE FROM extension WHERE (class, lab) IN (SELECT class, id FROM exam);
        INSERT INTO exam_time (class, person, exam, extra_minutes, extra_days)
            SELECT class, person, id, 0, extra_days FROM allowance JOIN exam USING (class) WHERE extra_days > 0
            ON CONFLICT (class, person, exam) DO UPDATE SET extra_days = excluded.extra_days;
        ALTER TABLE assignment DROP COLUMN is_exam;
        ALTER TABLE assignment DROP COLUMN start_code;
        ALTER TABLE member DROP COLUMN entered_code;
        """
}
