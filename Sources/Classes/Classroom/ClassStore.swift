import LabEngine
import SQLDatabase
package import Storage

/// The classes in a progress store. Each writing method is one transaction.
package struct ClassStore: Sendable {
    package let progress: DataStore

    /// The behaviour number of 0.2.0.
    private static let lastBehaviourWithoutClasses: Int = 9

    package init(_ progress: DataStore) {
        self.progress = progress
    }

    /// Oldest first.
    package func classes() throws(StoreError) -> [LabClass] {
        try progress.read { db in try Row.fetchAll(db, sql: "SELECT * FROM class ORDER BY id").map(LabClass.init) }
    }

    /// The classes that anybody can join without a code. Oldest first.
    package func openClasses() throws(StoreError) -> [LabClass] {
        try progress.read { db in
            let query = "SELECT * FROM class WHERE admission = '\(LabClass.Admission.open.rawValue)' ORDER BY id"
            return try Row.fetchAll(db, sql: query).map(LabClass.init)
        }
    }

    /// Whether more than one class has not ended.
    package func hasSeveralClasses() throws(StoreError) -> Bool {
        try progress.read { db in
            try Int.fetchOne(db, sql: "SELECT 1 FROM class WHERE ended IS NULL LIMIT 1 OFFSET 1") != nil
        }
    }

    package func labClass(id: ClassID) throws(StoreError) -> LabClass? {
        try progress.read { db in try Self.labClass(id: id, db) }
    }

    package func labClass(code: JoinCode) throws(StoreError) -> LabClass? {
        try progress.read { db in
            try Row.fetchOne(db, sql: "SELECT * FROM class WHERE code = ?", arguments: [code.characters])
                .map(LabClass.init)
        }
    }

    /// A new class has no assignments, and is joined with its code.
    package func addClass(named name: String, clock: Int64) throws(StoreError) -> LabClass {
        try progress.write { db in try Self.addClass(named: name, admission: .code, clock: clock, db) }
    }

    /// Changes some settings, and keeps the others as they are stored.
    package func changeClass(_ id: ClassID, _ change: (inout LabClass) -> Void) throws(StoreError) {
        try progress.write { db in
            guard var labClass = try Self.labClass(id: id, db) else { return }
            change(&labClass)
            try Self.update(labClass, db)
        }
    }

    package func replaceCode(of id: ClassID) throws(StoreError) {
        try progress.write { db in
            let holder = "SELECT id FROM class WHERE code = ?"
            var code = JoinCode.random()
            while try ClassID.fetchOne(db, sql: holder, arguments: [code.characters]) != nil { code = .random() }
            try db.execute(sql: "UPDATE class SET code = ? WHERE id = ?", arguments: [code.characters, id])
        }
    }

    static func update(_ labClass: LabClass, _ db: Database) throws {
        try db.execute(
            sql: """
                UPDATE class SET name = ?, code = ?, admission = ?, hides_bundled_labs = ?, counts_home_work = ?,
                    time_zone = ?, ended = ?
                WHERE id = ?
                """,
            arguments: [
                labClass.name, labClass.code.characters, labClass.storedAdmission, labClass.hidesBundledLabs,
                labClass.countsHomeWork, labClass.timeZone, labClass.ended, labClass.id,
            ])
        try DataStore.adoptAttempts(where: "class.id = ?", labClass.id, db)
        try DataStore.recordGradeChange(in: labClass.id, db)
    }

    static func labClass(id: ClassID, _ db: Database) throws -> LabClass? {
        try Row.fetchOne(db, sql: "SELECT * FROM class WHERE id = ?", arguments: [id])
            .map(LabClass.init)
    }

    static func addClass(
        named name: String, admission: LabClass.Admission, clock: Int64, _ db: Database
    ) throws -> LabClass {
        while true {
            let row = try Row.fetchOne(
                db,
                sql: """
                    INSERT INTO class (name, code, secret, admission, has_all_labs, counts_home_work, time_zone, created)
                    VALUES (?, ?, ?, ?, FALSE, FALSE, ?, ?) ON CONFLICT (code) DO NOTHING RETURNING *
                    """,
                arguments: [
                    name, JoinCode.random().characters, Token.random(), admission.rawValue, ZoneRules.localName,
                    clock,
                ])
            if let row { return try LabClass(row) }
        }
    }

    /// Prepares a store for a server, and returns its first administrator.
    ///
    /// The first time, this also adds a class with the learners who are already there. Before there were classes,
    /// all labs were graded and a server was open to everybody, so the class of such a store keeps that.
    @discardableResult
    package func setUp(clock: Int64) throws(StoreError) -> Person {
        try progress.write { db in
            let first = "SELECT * FROM learner WHERE administrator ORDER BY since, person LIMIT 1"
            if let row = try Row.fetchOne(db, sql: first) { return try Person(row) }
            if try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM class") == 0 {
                let labClass = try Self.addClass(named: "My class", admission: .code, clock: clock, db)
                try db.execute(
                    sql: """
                        INSERT INTO member (class, person, role, joined) SELECT ?, person, ?, since FROM learner WHERE name <> ?
                        """,
                    arguments: [labClass.id, Role.learner.rawValue, SessionIdentity.unnamed])
                try db.execute(
                    sql: """
                        UPDATE class SET has_all_labs = TRUE, admission = '\(LabClass.Admission.open.rawValue)'
                        WHERE EXISTS (SELECT 1 FROM link WHERE is_legacy);
                        UPDATE class SET has_all_labs = TRUE
                        WHERE EXISTS (SELECT 1 FROM attempt WHERE behaviour <= \(Self.lastBehaviourWithoutClasses))
                        """)
            }
            var person = try DataStore.addPerson(named: "Instructor", clock: clock, db)
            try db.execute(sql: "UPDATE learner SET administrator = TRUE WHERE person = ?", arguments: [person.id])
            person.isAdministrator = true
            return person
        }
    }
}
