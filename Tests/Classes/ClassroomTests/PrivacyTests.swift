import Classroom
import Foundation
import LabEngine
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite("Export and deletion")
struct PrivacyTests {
    /// Tables that hold nothing about a single person. Every other table must be covered by export and deletion.
    private static let classTables: Set<String> = [
        "class", "assignment", "exam", "roster", "grade_column", "replay_run", "pack", "pack_item",
        "platform_context", "platform_service", "platform_list", "line_item",
    ]
    private static let serverTables: Set<String> = [
        "setting", "logic", "lab_file", "logic_file", "platform", "tool_key", "used_nonce", "registration_code",
        "platform_outage", "lease", "rate_limit",
    ]
    /// Packs are downloaded as files.
    private static let packTables: Set<String> = ["pack_part", "private_lab"]
    /// Copies of grade files, which any deletion removes.
    private static let previewTables: Set<String> = ["grade_preview"]
    /// They are exported as `attempts`, or derived from exported names.
    private static let journalTables: Set<String> = ["attempt", "line", "name_key"]

    private let filled: FilledStore
    private let labClass: LabClass
    private let person: Person
    private var classes: ClassStore { filled.classes }

    init() throws {
        filled = try FilledStore()
        labClass = try filled.addClass("Databases")
        person = try filled.addPerson("Learner 07", to: labClass)
    }

    private func object(_ json: Data) throws -> [String: Any] {
        try #require(try JSONSerialization.jsonObject(with: json) as? [String: Any])
    }

    private func tables(in export: [String: Any]?) -> Set<String> {
        Set((export?["records"] as? [String: Any] ?? [:]).keys)
    }

    private func personalTables() throws -> Set<String> {
        Set(try filled.counts().keys).subtracting(Self.classTables).subtracting(Self.serverTables).subtracting(
            Self.packTables.union(Self.previewTables))
    }

    @Test("A person's export has every personal table, and no secret")
    func personExport() throws {
        let json = try JSONEncoder().encode(filled.store.export(person: person.id, withDrafts: true))
        #expect(
            try tables(in: object(json)).union(Self.journalTables) == personalTables(),
            "A new table needs a cascading foreign key, and a row in FilledStore.")
        let secrets = try filled.store.read { db in
            try String.fetchAll(
                db, sql: "SELECT hash FROM link UNION SELECT hash FROM session UNION SELECT link_key FROM session")
        }
        let text = String(decoding: json, as: UTF8.self)
        #expect(secrets.count == 3 && !secrets.contains { text.contains($0) })
        #expect(text.contains(#""content":"Learner 07""#) && text.contains(#""history":["Learner 07"]"#))
    }

    @Test("A class's export has every table, and neither its secret nor another class")
    func classExport() throws {
        _ = try filled.addPerson("Learner 08", to: filled.addClass("Networks"))
        let json = try classes.export(labClass)
        let people = try #require(try object(json)["people"] as? [[String: Any]])
        let exported = try tables(in: object(json)).union(tables(in: people.first)).union(Self.journalTables)
        #expect(try exported == personalTables().union(Self.classTables).subtracting(["draft"]))
        #expect((people.first?["attempts"] as? [Any])?.count == 1)
        let text = String(decoding: json, as: UTF8.self)
        for hidden in ["Learner 08", "Networks", "secret"] { #expect(!text.contains(hidden)) }
        #expect(text.contains(#"{"base64":"//4="}"#))
    }

    @Test("An instructor's export has nothing of the person's other classes")
    func limitedExport() throws {
        try filled.begin("t/more", by: person)
        try filled.fill(person.id, in: filled.addClass("Networks"), text: "A private question")
        for json in [try classes.export(person: person.id, in: labClass), try classes.export(labClass)] {
            let text = String(decoding: json, as: UTF8.self)
            #expect(text.contains("t/base") && !text.contains("t/more") && !text.contains("A private question"))
        }
    }

    @Test("Deleting a person empties every personal table, and leaves no trace in the folder")
    func deletion() throws {
        try filled.store.remember(name: person.learner)
        // As on systems where SQLite keeps deleted rows, or after it has moved them.
        if !TestStore.isPostgres { try filled.execute("PRAGMA secure_delete = OFF") }
        #expect(try classes.deleteMember(person.id, of: labClass.id))
        let remaining = Set(try filled.counts().filter { $0.value > 0 }.keys).subtracting(["platform"])
        #expect(remaining == Self.classTables.union(Self.packTables))
        #expect(try !filled.contains("Learner 07"))
    }

    @Test("A merge keeps every row but scratch work")
    func merge() throws {
        var before = try filled.counts()
        // Adding the target notes a change of their grades.
        before["grade_change"]? += 1
        let target = try #require(try classes.addMember(named: "Learner 08", to: labClass.id, clock: 1))
        try filled.store.merge(person: person.id, into: target.id)
        let changed: [String: Int] = [
            "former_name": 2, "name_key": 3, "scratch": 0, "scratch_line": 0, "running_input": 0, "stop_signal": 0,
        ]
        #expect(try filled.counts() == before.merging(changed) { $1 })
    }

    @Test("Somebody who is also in another class is only removed")
    func removal() throws {
        let other = try filled.addClass("Networks")
        try filled.fill(person.id, in: other, text: "A private question")
        #expect(try !classes.deleteMember(person.id, of: other.id))
        #expect(try classes.memberships(of: person).map(\.labClass) == [labClass])
        #expect(try filled.store.summaries(learner: person.learner).count == 1)
        #expect(try !filled.contains("A private question"))
        #expect(throws: StoreError.self) { try classes.deleteMember(person.id, of: other.id) }
    }

    @Test("A class is deleted with the people who are in no other, but not with an administrator")
    func classDeletion() throws {
        let shared = try filled.addPerson("Learner 08", to: labClass)
        let other = try filled.addClass("Networks")
        try filled.fill(shared.id, in: other, text: "Learner 08")
        let administrator = try classes.setUp(clock: 1)
        try classes.set(.instructor, of: administrator.id, in: labClass.id, clock: 1)
        #expect(try classes.deleteClass(labClass.id) == [person])
        #expect(try !filled.contains("Learner 07") && !filled.contains("Databases"))
        #expect(try classes.deleteClass(other.id) == [shared])
        #expect(try filled.counts().filter { $0.value > 0 } == ["learner": 1, "name_key": 1, "platform": 1])
    }

    @Test("While an attempt is in use, nothing of its class is deleted")
    func busy() throws {
        let lock = try filled.store.lock(filled.begin("t/more", by: person))
        let before = try filled.counts()
        let error = #expect(throws: StoreError.self) { try classes.deleteClass(labClass.id) }
        #expect(error?.description.hasPrefix("Learner 07 has t/more open") == true)
        #expect(try filled.counts() == before)
        lock?.release()
        try classes.deleteClass(labClass.id)
    }
}
