import SQLDatabase

extension Schema {
    /// Indexes that keep pages fast in a store with many people. `NameIndex` fills `name_key`.
    static let indexes = """
        CREATE TABLE name_key (
            digest TEXT NOT NULL,
            person INTEGER NOT NULL REFERENCES learner(person) ON DELETE CASCADE,
            PRIMARY KEY (digest, person)
        ) WITHOUT ROWID;
        CREATE INDEX name_key_by_person ON name_key (person);

        ALTER TABLE learner ADD COLUMN has_class BOOLEAN NOT NULL DEFAULT FALSE;
        UPDATE learner SET has_class = TRUE WHERE person IN (SELECT person FROM member);
        CREATE INDEX learner_without_class ON learner (person) WHERE NOT has_class;
        CREATE INDEX learner_administrator ON learner (since, person) WHERE administrator;

        CREATE INDEX class_by_admission ON class (admission);
        CREATE INDEX member_by_role ON member (role, class);

        DROP INDEX attempt_by_lab;
        CREATE INDEX attempt_by_lab ON attempt (lab, seed, practice);
        DROP INDEX attempt_by_recorded_name;
        CREATE INDEX attempt_by_recorded_name ON attempt (recorded_as, lab, seed, practice) WHERE recorded_as IS NOT NULL;
        CREATE INDEX attempt_by_learner ON attempt (learner, lab);
        CREATE INDEX attempt_by_logic ON attempt (logic);
        CREATE INDEX logic_file_by_file ON logic_file (file);
        """

    /// Triggers that keep `learner.has_class` current. Cascades also delete members, which only a trigger can see.
    static func membershipTriggers(_ dialect: Dialect) -> String {
        let update: (String) -> String = { people in
            """
            UPDATE learner SET has_class = NOT has_class WHERE person IN (\(people))
                AND has_class <> EXISTS (SELECT 1 FROM member WHERE member.person = learner.person);
            """
        }
        switch dialect {
        case .sqlite:
            return """
                CREATE TRIGGER member_added AFTER INSERT ON member BEGIN \(update("NEW.person")) END;
                CREATE TRIGGER member_removed AFTER DELETE ON member BEGIN \(update("OLD.person")) END;
                CREATE TRIGGER member_moved AFTER UPDATE OF person ON member
                    BEGIN \(update("OLD.person, NEW.person")) END;
                """
        case .postgres:
            return """
                CREATE FUNCTION update_has_class() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN \(update("OLD.person, NEW.person")) RETURN NULL; END';
                CREATE TRIGGER member_changed AFTER INSERT OR DELETE OR UPDATE OF person ON member
                    FOR EACH ROW EXECUTE FUNCTION update_has_class();
                """
        }
    }
}
