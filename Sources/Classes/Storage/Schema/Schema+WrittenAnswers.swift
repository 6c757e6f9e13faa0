extension Schema {
    /// A row is an `AnswerGrade`. It belongs to the text with that digest, in whichever attempt or upload it is.
    static let writtenAnswers = """
        CREATE TABLE answer_grade (
            class INTEGER NOT NULL,
            person INTEGER NOT NULL,
            lab TEXT NOT NULL,
            question TEXT NOT NULL,
            digest TEXT NOT NULL,
            share REAL NOT NULL,
            comment TEXT NOT NULL,
            PRIMARY KEY (class, person, lab, question, digest),
            FOREIGN KEY (class, person) REFERENCES member(class, person) ON DELETE CASCADE
        ) WITHOUT ROWID;
        """
}
