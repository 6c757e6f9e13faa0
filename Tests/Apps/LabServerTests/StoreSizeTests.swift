import Classroom
import HTTPTypes
import LabHosting
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

/// Compares the steps of SQLite's virtual machine for the same requests, with and without other people in the store.
@Suite(
    "The cost of a request does not depend on other classes",
    .disabled(if: TestStore.isPostgres, "uses statistics of SQLite"))
struct StoreSizeTests {
    private static let otherClasses = 100
    private static let otherPeople = 300
    /// A statement that reads every class or person takes several steps for each of them.
    private static let tolerance = 100
    /// Merging and deleting are rare, and invalidate the cached schedules of all classes.
    private static let invalidation = "UPDATE class SET schedule_revision = ?1 WHERE TRUE"

    private struct Usage {
        var steps: Int = 0
        var runs: Int = 0
    }

    @Test("Learners and instructors")
    func members() async throws {
        let grown: [String] = try await Self.growingStatements { small in
            let (site, lab) = (small.site, SmallClass.lab)
            let instructor = try await SmallClass.add("Teacher", as: .instructor, to: small.labClass, on: site)
            #expect(try await site.get("/").status == 200)
            #expect(try await site.post("/name", ["name": "Student"]).status == 303)
            #expect(try await site.post("/join/\(small.labClass.code)", ["name": "Newcomer"]).status == 303)
            for path in [lab, lab + "?seed=7"] {
                let input: [String: String] = ["do": "line", "line": "1 + 1", "n": "0"]
                #expect(try await site.post(path, input, headers: small.first.headers).status == 200)
            }
            for path in ["/", "/account", "/classes", "/join", "/sandbox", lab, lab + "/submission"] {
                #expect(try await site.get(path, headers: small.first.headers).status == 200, "\(path)")
            }
            try await small.ask("How?")
            _ = try await site.post("/account", ["do": "rename", "name": "Renamed"], headers: small.first.headers)
            let person = "/people/\(small.first.id)"
            for page in ["", "/people", person, person + lab, "/gradebook", "/grades.csv", "/uploads", "/labs"] {
                #expect(try await site.get(small.path + page, headers: instructor.headers).status == 200, "\(page)")
            }
            _ = try small.classes.linksWouldEscalate(of: small.first.id, in: nil)
            _ = try site.host.store.formerNames(inClass: small.labClass.id)
            try small.classes.replaceCode(of: small.labClass.id)
        }
        #expect(grown == [])
    }

    @Test("Merging people, and deleting a person or a class")
    func deletion() async throws {
        let grown: [String] = try await Self.growingStatements { small in
            try small.site.host.store.merge(person: small.second.id, into: small.first.id)
            try small.classes.deleteMember(small.first.id, of: small.labClass.id)
            try small.classes.deleteClass(small.labClass.id)
        }
        #expect(grown == [Self.invalidation])
    }

    @Test("An administrator's pages read only the list of classes")
    func administrator() async throws {
        let grown: [String] = try await Self.growingStatements { small in
            let headers = try small.site.session(of: small.classes.setUp(clock: 0))
            for path in ["/", SmallClass.lab, small.path, small.path + "/people"] {
                #expect(try await small.site.get(path, headers: headers).status == 200, "\(path)")
            }
        }
        #expect(grown == ["SELECT * FROM class ORDER BY id"])
    }

    @Test("Every foreign key has an index, so that a deletion finds its rows")
    func foreignKeys() throws {
        try DataStore().read { db in
            let query = """
                SELECT info.name FROM pragma_index_list(?1) AS list, pragma_index_info(list.name) AS info
                WHERE seqno = 0 AND NOT partial
                """
            for table in try db.tables() {
                let indexed: [String] =
                    try String.fetchAll(db, sql: query, arguments: [table.name]) + table.primaryKey.prefix(1)
                for key in table.foreignKeys {
                    #expect(key.columns.contains(where: indexed.contains), "\(table.name) \(key.columns)")
                }
            }
        }
    }

    private static func growingStatements(in work: (SmallClass) async throws -> Void) async throws -> [String] {
        var costs: [[String: Int]] = []
        for isFilled in [false, true] {
            let small = try await SmallClass()
            _ = try await small.site.get(SmallClass.lab + "?seed=7", headers: small.assistant.headers)
            if isFilled { try fill(small.classes) }
            let before = try usage(in: small.classes.progress)
            try await work(small)
            costs.append(steps(from: before, to: try usage(in: small.classes.progress)))
        }
        try #require(costs[0].count > 10)
        return costs[1].filter { sql, steps in
            // An idle machine may not have polled at all.
            let baseline = costs[0][sql] ?? (isPolled(sql) ? steps : 0)
            return steps > baseline + tolerance && !sql.contains("sqlite_")
        }.keys.sorted()
    }

    private static func isPolled(_ sql: String) -> Bool {
        sql.contains(/running_input|is_pending = TRUE|^BEGIN$|^ROLLBACK$/)
    }

    /// A slow input polls for a stop signal and announces itself, and the server polls for queued replays. A busy
    /// machine runs those statements more often, so for them this is the average of one run.
    private static func steps(from before: [String: Usage], to after: [String: Usage]) -> [String: Int] {
        var steps: [String: Int] = [:]
        for (sql, end) in after {
            let start = before[sql] ?? Usage()
            guard end.runs > start.runs else { continue }
            let divisor = isPolled(sql) ? end.runs - start.runs : 1
            steps[sql] = (end.steps - start.steps) / divisor
        }
        return steps
    }

    /// By statement, with lists of ids left out.
    private static func usage(in store: DataStore) throws -> [String: Usage] {
        try store.read { db in
            var usage: [String: Usage] = [:]
            for row in try Row.fetchAll(db, sql: "SELECT sql, nstep, run FROM sqlite_stmt") {
                let sql: String = try row.decode(String.self, atIndex: 0).replacing(/\d{4,}/, with: "ID")
                usage[sql, default: Usage()].steps += try row.decode(Int.self, atIndex: 1)
                usage[sql, default: Usage()].runs += try row.decode(Int.self, atIndex: 2)
            }
            return usage
        }
    }

    /// Each of these people has a session, a former name, and a copy of the one stored attempt, with its seed.
    private static func fill(_ classes: ClassStore) throws {
        try classes.progress.write { db in
            for number in 1...otherClasses {
                try db.execute(
                    sql: """
                        INSERT INTO class (name, code, secret, admission, has_all_labs, counts_home_work, time_zone, created)
                        VALUES ('Other', ?, '', 'code', FALSE, FALSE, 'UTC', 0)
                        """,
                    arguments: ["CODE\(number)"])
            }
            for number in 1...otherPeople { _ = try DataStore.addPerson(named: "Other \(number)", clock: 7, db) }
            try db.execute(
                sql: """
                    INSERT INTO assignment (class, lab) SELECT id, 'sample/shop' FROM class WHERE name = 'Other';
                    INSERT INTO member (class, person, role, joined)
                        SELECT 2 + person % \(otherClasses), person, 'learner', 0 FROM learner WHERE since = 7;
                    INSERT INTO session (hash, person, created, expires) SELECT id, person, 0, 0 FROM learner WHERE since = 7;
                    INSERT INTO former_name (person, name) SELECT person, id FROM learner WHERE since = 7;
                    INSERT INTO attempt
                        (learner, course, lab, mode, seed, practice, number, options, behaviour, logic, text, began, status)
                        SELECT learner.id, course, lab, mode, seed, practice, number, options, behaviour, logic, text, 0, status
                        FROM learner, attempt WHERE since = 7
                    """)
        }
    }
}
