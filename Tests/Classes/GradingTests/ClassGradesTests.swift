import Classroom
import LabEngine
import LabFormat
import LabLibrary
import SQLDatabase
import Storage
import StoreTestSupport
import SystemIO
import TestSupport
import Testing

@testable import Grading

/// Which work counts in a class, and what a verification finds.
@Suite struct ClassGradesTests {
    private let room: Classroom
    private let classes: ClassStore
    private var labClass: LabClass
    private let person: Person
    private let monday = Classroom.monday

    init() throws {
        room = try Classroom()
        classes = ClassStore(room.store)
        labClass = try classes.addClass(
            named: "Databases", labs: room.library.ids(), clock: Classroom.monday + 1_000_000)
        person = try #require(try classes.addMember(named: "Learner 07", to: labClass.id, clock: 0))
    }

    private func grades() throws -> ClassGrades {
        try ClassGrader(classes, rules: CourseRules(store: room.store, library: room.library)).grades(of: labClass)
    }

    private func grade() throws -> LabGrade? { try grades().rows[0].grades["t/base"] }

    private func replayQueue() throws {
        try QueuedReplays(of: labClass.id, in: classes)?.run(with: .inProcess(GradingEditions(library: room.library)))
    }

    private func verify() throws {
        let attempts = try classes.attempts(in: labClass.id).map(\.attempt.id)
        try classes.queueVerification(of: attempts, in: labClass.id, clock: monday)
        try replayQueue()
    }

    private func store(_ inputs: [Input], as identity: SessionIdentity, mode: Mode = .lab, in texts: LogicTexts) throws
    {
        var session = try Session(PlayableLab.edition(texts).lab, identity: identity, mode: mode)
        let saved = try room.store.begin(session.journal.header, texts: texts, clock: monday)
        for input in inputs {
            let previous = session.journal.lines.last
            _ = session.handle(input, clock: monday)
            try room.store.append(try #require(session.journal.lines.last), after: previous, to: saved)
        }
    }

    private func upload(_ text: String) throws -> Upload {
        _ = try classes.add([NewUpload(name: "work.submission", bytes: Array(text.utf8))], to: labClass.id, clock: 0)
        try replayQueue()
        return try #require(classes.uploads(in: labClass.id).last)
    }

    @Test func theBestAttemptAtTheLearnersDeadlineCounts() throws {
        try room.play(person.learner, [.command("1")])
        try room.play(person.learner, clock: monday + 100)
        #expect(try grade()?.work?.points == 3)

        try classes.setAssignments(["t/base": monday + 99], of: labClass.id)
        #expect(try grade()?.work?.points == 0)
        #expect(try grade()?.latePoints == 3)

        try classes.setExtension(monday + 100, of: "t/base", for: person.id, in: labClass.id)
        try room.play(person.learner, [.command("1")], clock: monday + 200)
        #expect(try grade()?.work?.points == 3)
        #expect(try grade()?.latePoints == 0)
    }

    @Test func practiceEarnsNothingButItsHelpIsNamed() throws {
        let practice = SessionIdentity(lab: "t/base", learner: person.learner, practiceSeed: 5)
        try store([.hint] + Classroom.solved, as: practice, in: room.library.texts(of: "t/base"))
        try room.play(person.learner, [])
        #expect(try grades().labs.isEmpty)

        try room.play(person.learner, [.hint])
        #expect(try grade()?.work?.points == 0)
        #expect(try grade()?.help.text == "2 hints")
    }

    @Test func columnsAreTheChosenLabsOrThoseWithWorkOrADeadline() throws {
        try room.play(person.learner)
        #expect(try grades().labs.map(\.id) == ["t/base"])
        try classes.setAssignments(["t/more": monday], of: labClass.id)
        #expect(try grades().labs.map(\.id) == ["t/base", "t/more"])

        try classes.setAssignments(["t/more": monday], of: labClass.id, hasAllLabs: false)
        #expect(try grades().labs.map(\.id) == ["t/more"])
        #expect(try grades().gradebook.spreadsheet().rows[2].last == "0")
    }

    @Test(arguments: [("true", [Input.check], false), ("db.t.countDocuments() > 0", Classroom.solved, true)])
    func aModifiedCopyOnlyCountsIfItReplaysInTheRealLab(check: String, inputs: [Input], counts: Bool) throws {
        var texts = try room.library.texts(of: "t/base")
        texts.path = "elsewhere/t/base.md"
        texts.lab.replace("db.t.countDocuments() == 1", with: check)
        try store(inputs, as: SessionIdentity(lab: "t/base", learner: person.learner), in: texts)
        #expect(try grade()?.work == nil)
        #expect(try grade()?.omissions.count == 1)
        try verify()
        #expect(try grade()?.work?.points == (counts ? 3 : nil))

        // After an upgrade, the inputs give another result.
        try room.store.write { try $0.execute(sql: "UPDATE attempt SET behaviour = 22") }
        try room.store.write { try $0.execute(sql: "UPDATE line SET json = replace(json, 'insertOne', 'findOne')") }
        for _ in 1...2 { try verify() }
        #expect(try classes.checks(in: labClass.id).values.first?.problem != nil)
        #expect(try grade()?.work?.points == (counts ? 3 : nil))
    }

    @Test func anUnconfirmedUploadCountsOnlyByADecision() throws {
        let home = try Classroom()
        try home.play(person.learner)
        try home.store.write { try $0.execute(sql: "UPDATE attempt SET behaviour = 22") }
        try home.store.write { try $0.execute(sql: "UPDATE line SET json = replace(json, 'insertOne', 'findOne')") }
        var lenient = self
        lenient.labClass.countsHomeWork = true
        let file = try upload(home.prepare(person.learner).text)
        #expect(file.result?.problem?.contains("step 1 claims 3 points, but its replay earns 0") == true)
        try verify()
        #expect(try lenient.grade()?.work == nil)
        try classes.setDecision(true, of: file)
        #expect(try lenient.grade()?.work?.points == 3)
    }

    @Test func anUploadCountsTasksThatWereDoneByTheDueDate() throws {
        let home = try Classroom()
        try home.play(person.learner, Array(Classroom.solved.dropLast()))
        try classes.setAssignments(["t/base": monday], of: labClass.id)
        try classes.setDecision(true, of: upload(home.prepare(person.learner).text))
        #expect(try grade()?.work?.uncheckedPoints == 3)
    }

    @Test func oneAttemptCountsForNeitherOfTwoLearnersUntilOneFileIsExcluded() throws {
        let home = try Classroom()
        try home.play(SessionIdentity.unnamed)
        _ = try classes.addMember(named: "Learner 08", to: labClass.id, clock: 0)
        var lenient = self
        lenient.labClass.countsHomeWork = true
        _ = try upload(home.prepare("Learner 07").text)
        #expect(try lenient.grade()?.work?.points == 3)
        let copy = try upload(home.prepare("Learner 08").text)
        #expect(try lenient.grades().rows.map { $0.grades["t/base"]?.work?.points } == [nil, nil])
        try classes.setDecision(false, of: copy)
        #expect(try lenient.grades().rows.map { $0.grades["t/base"]?.work?.points } == [3, nil])
    }

    @Test(arguments: [
        (#"UPDATE line SET json = replace(json, 'insertOne', 'findOne')"#, "Line 1 does not replay"),
        (#"UPDATE line SET json = 'x' WHERE n = 1"#, "It cannot be read"),
        (#"UPDATE line SET json = replace(json, '"clock":1790582400', '"clock":1790582500')"#, "Its stored points"),
        (#"DELETE FROM line WHERE n = 2"#, "Its stored points"),
    ])
    func verificationFindsAlteredWork(change: String, reason: String) throws {
        try room.play(person.learner)
        #expect(try grade()?.work?.state == .unverified)
        try verify()
        #expect(try grade()?.work?.state == .verified)

        try room.store.write { try $0.execute(sql: change) }
        try verify()
        let problem = try #require(classes.checks(in: labClass.id).values.first?.problem)
        #expect(problem.hasPrefix(reason) && !problem.contains("Hand in"))
        #expect(try grades().differingAttempts == 1)
    }

    @Test func aRunEndsAlthoughItsLearnerHasLeft() throws {
        try room.play(person.learner)
        try classes.queueVerification(
            of: classes.attempts(in: labClass.id).map(\.attempt.id), in: labClass.id, clock: 1)
        try classes.queueVerification(of: [], in: labClass.id, clock: 2)
        let progress = try classes.replayProgress(in: labClass.id)
        #expect([progress.done, progress.total] == [0, 1])
        #expect(progress.verified == 1)

        try classes.set(.assistant, of: person.id, in: labClass.id, clock: 0)
        try replayQueue()
        #expect(try !classes.replayProgress(in: labClass.id).isRunning)
    }

    @Test func workFromHomeCountsByTheSettingOrTheDecision() throws {
        let home = try Classroom()
        try home.play("learner 07", clock: monday + 100)
        let file = try upload(home.prepare("learner 07").text)
        #expect(try grade()?.omissions == [.upload(file.id)])
        #expect(try grade()?.work == nil)

        var lenient = self
        lenient.labClass.countsHomeWork = true
        #expect(try lenient.grade()?.work?.isFromHome == true)
        try classes.setDecision(false, of: file)
        #expect(try lenient.grade() == nil)
        try classes.setDecision(true, of: file)
        #expect(try grade()?.work?.points == 3)

        try classes.setAssignments(["t/base": monday], of: labClass.id)
        #expect(try grade()?.latePoints == 3)
    }

    @Test func anUploadThatMayBreakTheRulesNeedsADecision() throws {
        let home = try Classroom()
        try home.play(person.learner)
        try classes.changeClass(labClass.id) { $0.countsHomeWork = true }
        var lenient = self
        lenient.labClass.countsHomeWork = true
        let file = try upload(home.prepare(person.learner).text)
        let changes: [(inout Assignment) -> Void] = [
            { $0.modes = [.challenge] }, { $0.maxAttempts = 2 }, { $0.exam = "t/base" },
        ]
        for change in changes {
            var rules = Assignment()
            change(&rules)
            try classes.changeSchedule(of: labClass.id) { schedule in
                schedule.assignments["t/base"] = rules
                if let id = rules.exam { schedule.exams[id] = Exam(id: id, number: 1) }
            }
            #expect(try lenient.grade()?.omissions == [.upload(file.id)])
        }
    }

    @Test func editingALabKeepsTheMaximum() throws {
        try room.play(person.learner)
        try room.write(room.read("labs/t/base.md").replacing("points=3", with: "points=6"), to: "labs/t/base.md")
        #expect(try grades().gradebook.spreadsheet().rows.dropFirst().map { $0[1] } == ["3", "3"])
    }

    @Test func anAcceptedUploadKeepsItsPointsAfterItsLabIsEdited() throws {
        let home = try Classroom()
        try home.play(person.learner)
        try classes.setDecision(true, of: upload(home.prepare(person.learner).text))
        try room.write(room.read("labs/t/base.md").replacing("== 1", with: "== 2"), to: "labs/t/base.md")
        try verify()
        #expect(try grade()?.work?.points == 3)
        #expect(try grades().differingAttempts == 1)
    }

    @Test func anUploadOfTheClassCountsAfterARenameAndItsHelpCountsOnce() throws {
        let salt = labClass.salt(learner: person.learner, lab: "t/base")
        let identity = SessionIdentity(lab: "t/base", learner: person.learner, salt: salt)
        try store([.hint] + Classroom.solved, as: identity, in: room.library.texts(of: "t/base"))
        let text = try room.prepare(person.learner).text
        try room.store.rename(person: person.id, to: "A New Name")
        _ = try classes.addMember(named: "Learner 07", to: labClass.id, clock: 0)

        let file = try upload(text)
        #expect(file.person == person.id)
        #expect(file.result?.attempts.map(\.isFromHome) == [false])
        #expect(try grade()?.help.text == "1 hint")
    }

    @Test func unpackingStopsAtItsLimits() throws {
        let inner = try ZipWriter.archive { try $0.add("zeros", [UInt8](repeating: 0, count: 600_000)) }
        let outer = try ZipWriter.archive { zip in
            for name in ["a.zip", "b.zip", ".DS_Store"] { try zip.add(name, inner) }
            try zip.add("cut.zip", Array(inner.prefix(60)))
        }
        func names(_ bytes: [UInt8] = outer, maxBytes: Int = 2 << 20, maxFiles: Int = 3) throws -> [String] {
            var unpacker = UploadUnpacker(maxBytes: maxBytes, maxFiles: maxFiles)
            try unpacker.add(bytes, named: "all.zip")
            return unpacker.files.map(\.name)
        }
        #expect(try names() == ["all.zip/a.zip/zeros", "all.zip/b.zip/zeros", "all.zip/cut.zip"])
        #expect(failure { try names(maxBytes: 1 << 20) }.hasPrefix("The upload unpacks to more than 1 MiB."))
        #expect(failure { try names(maxFiles: 2) }.hasPrefix("The upload has more than 2 files."))
        #expect(failure { try names(Array(inner.prefix(60))) }.hasPrefix("all.zip cannot be unpacked: "))
    }
}
