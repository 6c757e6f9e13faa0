import Classroom
import Foundation
import HTTPTypes
import HummingbirdCore
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import NIOCore
import SimKernel
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import Grading
@testable import LabServer

@Suite("Every place that shows a grade agrees with a reference model")
struct GradeModelTests {
    @Test(arguments: UInt64(1)...sampled(1, full: 3))
    func randomTerm(seed: UInt64) async throws {
        let term = try RandomTerm(seed: seed)
        let platforms = try term.connectPlatforms(seed: seed)
        var grades: Set<Double> = []
        try await term.beginWithGradedUpload()
        for _ in 0..<80 {
            let before = try term.grades()
            let (kind, event) = try await term.playEvent()
            if ["correct", "open", "preview", "start", "join"].contains(kind) {
                try #require(term.grades() == before, "\(event)")
            }
            grades.formUnion(try await term.compare(after: event))
            for (number, platform) in platforms.enumerated() {
                try platform.playEvent(percentages: term.percentagesToSend(in: number), after: event)
            }
        }
        #expect(grades.count >= 4, "The term has too few different grades to prove anything.")
        #expect(platforms.contains { $0.editCount > 0 }, "No grade was edited on a platform.")
        #expect(term.gradeSources.isSuperset(of: ["upload", "written"]))
    }
}

/// Two classes with one lab. Rules change through the pages; inputs are stored directly, with times in the past.
private final class RandomTerm {
    private static let lab = "sample/shop"
    private static let answerEvents = [
        "write", "write", "write", "write", "mark", "mark", "mark", "upload", "upload", "decide",
    ]
    private let site: Site
    private let classes: [LabClass]
    private let staff: [String: String]
    private var model = GradeModel()
    private var generator: Generator
    private var people: [Int: (person: Person, headers: [String: String])] = [:]
    private var sessions: [(session: Session, saved: SavedAttempt)] = []
    private var uploadIDs: [Int64] = []
    /// The kinds of work that have earned points.
    private(set) var gradeSources: Set<String> = []
    /// A whole minute, because the fields of dates have no seconds.
    private var clock = (WallTime.now() - 400 * 86_400) / 60 * 60

    private static func text(_ edition: GradeModel.Edition) -> String {
        "---\ntitle: Steps\ndifficulty: beginner\nminutes: 4\nmodes: [lab, challenge]\nsandbox: { shards: 1 }\n---\n"
            + (1...4).map { number in
                """
                ## Step \(number)
                ```step
                minutes: 1
                \(number == 4 ? "modes: [challenge]" : "")
                ```
                Insert a document.
                ```check points=\(number * edition.weight) "It is there"
                db.t.countDocuments() == \(number == edition.faultyStep ? 99 : number)   // It is missing.
                ```
                \(number == 1 ? "```quiz points=\(2 * edition.weight)\nask: Why?\nmodel: Because.\n```" : "")

                """
            }.joined()
    }

    init(seed: UInt64) throws {
        generator = Generator(seed: seed)
        let site = try Site(learner: nil, access: .personalLinks(hostNames: []), text: Self.text(model.edition))
        _ = try site.classStore.addClass(named: "Spring", clock: 0)
        for labClass in try site.classStore.classes() {
            try site.classStore.changeClass(labClass.id) {
                ($0.timeZone, $0.countsHomeWork) = ("UTC", $0.name == "Spring")
            }
            try site.classStore.setAssignments([Self.lab: nil], of: labClass.id, hasAllLabs: false)
        }
        (self.site, classes) = (site, try site.classStore.classes())
        staff = try site.session(of: site.classStore.setUp(clock: 0))
        for term in classes.indices { model.terms[term].countsHomeWork = classes[term].countsHomeWork }
        // Two of them are namesakes in different classes.
        for (number, term, name) in [
            (0, 0, "Learner A"), (1, 0, "Learner B"), (2, 1, "Learner C"), (3, 1, "Learner A"),
        ] {
            let person = try site.newMember(name, of: classes[term])
            people[number] = (person, try site.session(of: person))
            model.terms[term].members.insert(number)
        }
    }

    private func pick<Value>(_ values: [Value]) -> Value { values[Int(generator.next() % UInt64(values.count))] }

    private func field(_ time: Int64?) -> String { time.map(ClassDate(timeZone: "UTC").fieldValue) ?? "" }

    private func post(_ part: String, in term: Int, _ fields: [(String, String)]) async throws {
        let body = (fields + [("confirmed", "1")]).map { "\($0)=\(LabAddress.encoded($1))" }.joined(separator: "&")
        let answer = try await site.send(
            .post, "/classes/\(classes[term].id)/\(part)", staff, .init(buffer: .init(string: body)))
        try #require(answer.status == 303, "\(part) \(fields): \(answer.notice ?? "")")
    }

    // MARK: Events

    func playEvent() async throws -> (kind: String, text: String) {
        clock += pick([0, 60, 60, 120, 600, 86_400])
        let term = pick([0, 1])
        let person = pick(model.terms[term].members.sorted())
        let id = try #require(people[person]).person.id
        let gradePath = "people/\(id)/grades/\(Self.lab)"
        var kind = pick(
            Array(repeating: "work", count: 14)
                + ["start", "start", "start", "rules", "rules", "rules", "extend", "allowance", "override", "clear"]
                + ["accept", "join", "end", "merge", "correct", "correct", "regrade", "regrade", "preview", "open"]
                + Self.answerEvents)
        if model.attempts.isEmpty { kind = "start" }
        if model.terms[term].ended != nil, !["work", "write", "correct", "open"].contains(kind) { kind = "reopen" }
        switch kind {
        case "start": try start(person, in: term)
        case "work": for _ in 0..<pick([1, 2, 3]) { try work(on: pick(Array(model.attempts.indices.suffix(3)))) }
        case "write": try write(in: pick(Array(model.attempts.indices.suffix(3))))
        case "mark": for member in model.terms[term].members.sorted() { try await mark(member, in: term) }
        case "upload": try await upload(by: person, to: term)
        case "decide": try await decideUpload(in: term)
        case "rules": try await changeRules(of: term)
        case "correct": try await correctLab()
        case "open": try open(pick(Array(sessions.indices)))
        case "preview", "regrade": try await regrade(term, confirms: kind == "regrade")
        case "extend":
            guard let due = model.terms[term].rules.due else { break }
            let later = due + pick([60, 600, 86_400])
            try await post("extensions", in: term, [("do", "extend"), ("person", "\(id)"), ("due", field(later))])
            model.terms[term].extensions[person] = later
        case "allowance":
            let (days, percent): (Int64, Int64) = (pick([0, 1, 2]), pick([50, 100]))
            try await post(
                "people/\(id)", in: term,
                [("do", "allowance"), ("extra-days", "\(days)"), ("extra-percent", "\(percent)")])
            model.terms[term].allowances[person] = (days, percent)
        case "override":
            let points = pick([-1, 0, 2.5])
            try await post(
                gradePath, in: term, [("do", points < 0 ? "excuse" : "set"), ("points", "\(points)"), ("reason", "r")])
            model.terms[term].overrides[person] = points < 0 ? -1 : points / model.maximum(in: term)
        case "clear":
            for number in model.terms[term].overrides.keys.sorted() {
                guard let other = people[number]?.person.id else { continue }
                try await post("people/\(other)/grades/\(Self.lab)", in: term, [("do", "clear")])
            }
            model.terms[term].overrides = [:]
        case "accept":
            guard let index = model.attempts.lastIndex(where: { $0.person == person && !$0.inputs.isEmpty }) else {
                break
            }
            let action = model.attempts[index].acceptedIn.contains(term) ? "exclude" : "accept"
            try await post(gradePath, in: term, [("do", action), ("attempt", "\(sessions[index].saved.id)")])
            model.attempts[index].acceptedIn.formSymmetricDifference([term])
        case "join":
            try site.classStore.set(.learner, of: id, in: classes[1 - term].id, clock: clock)
            model.terms[1 - term].members.insert(person)
        case "end", "reopen":
            model.terms[term].ended = kind == "end" ? clock : nil
            try site.classStore.setEnded(model.terms[term].ended, of: classes[term].id)
        default:
            guard people.count == 4, case let target = pick(people.keys.sorted()), target != person else { break }
            try site.host.store.merge(person: id, into: #require(people[target]).person.id)
            model.merge(person, into: target)
            people[person] = nil
        }
        return (kind, "\(kind) by \(person) in class \(term) at \(clock)")
    }

    /// Every edition has another maximum, so no attempt with inputs moves by itself.
    private func correctLab() async throws {
        model.edition = .init(weight: model.edition.weight + 1, faultyStep: pick([model.edition.faultyStep, nil]))
        try site.folder.write(Self.text(model.edition), to: "labs/\(Self.lab).md")
        try await eventually("the new edition") {
            site.labs.catalogue().labs[Self.lab]?.classPoints(in: "lab") == model.edition.maximum(in: "lab")
        }
    }

    private func open(_ index: Int) throws {
        let (edition, texts) = try site.labs.editionWithTexts(of: Self.lab)
        let session = sessions[index].session
        let attempt = try Attempt(
            edition, texts: texts, identity: session.identity, mode: session.plan.mode, store: site.host.store,
            clock: clock,
            opener: .server(replayingLast: 0))
        sessions[index] = (attempt.session, attempt.saved)
        if model.attempts[index].inputs.isEmpty { model.attempts[index].edition = model.edition }
    }

    private func regrade(_ term: Int, confirms: Bool) async throws {
        try await post("regrade/\(Self.lab)", in: term, [("do", "replay")])
        try await eventually("the replays to end") { try site.classStore.pendingRegrades().isEmpty }
        let digest = try await site.get("/classes/\(classes[term].id)/regrade/\(Self.lab)", headers: staff).hidden(
            "previewed")
        guard confirms, !digest.isEmpty else { return }
        try await post("regrade/\(Self.lab)", in: term, [("do", "confirm"), ("previewed", digest)])
        model.regrade(term)
        for index in sessions.indices { try open(index) }
    }

    private func changeRules(of term: Int) async throws {
        var rules = GradeModel.Rules()
        rules.due = pick([nil, clock - 60, clock, clock + 120, clock + 86_400, clock + 900 * 86_400])
        rules.closes = rules.due.flatMap { pick([nil, $0 + 600, $0 + 2 * 86_400]) }
        rules.latePercent = rules.closes == nil ? 0 : pick([0, 50, 75])
        rules.isExam = rules.due != nil && pick([false, false, true])
        rules.minutes = rules.isExam ? pick([nil, 2, 10]) : nil
        rules.attempts = pick([nil, nil, 1, 2])
        let maximum: Double? = pick([nil, 5, 100])
        rules.modes = pick([["lab", "challenge"], ["lab", "challenge"], ["lab"], ["challenge"]])
        var fields = [("do", "save"), ("graded", "on"), ("due", field(rules.due)), ("closes", field(rules.closes))]
        fields += [("late-percent", "\(rules.latePercent)"), ("attempts", rules.attempts.map { "\($0)" } ?? "")]
        fields += [
            ("minutes", rules.minutes.map { "\($0)" } ?? ""), ("max-points", maximum.map { "\($0)" } ?? ""),
        ]
        fields +=
            rules.modes.map { ("mode", $0) } + (rules.isExam ? [("exam", "on"), ("opens", "2001-01-01T00:00")] : [])
        try await post("labs/\(Self.lab)", in: term, fields)
        rules.maximum = maximum ?? Double(model.edition.maximum(in: rules.modes[0]))
        model.terms[term].rules = rules
    }

    private func start(_ person: Int, in term: Int) throws {
        let (store, rules, learner) = (
            site.host.store, model.terms[term].rules, try #require(people[person]).person.learner
        )
        let own = try #require(
            site.classStore.access(of: learner, to: Self.lab, className: classes[term].name).enrolment)
        let mode = try #require(Mode(rawValue: pick(rules.modes)))
        let requested = SessionIdentity(lab: Self.lab, learner: learner, salt: own.salt)
        let texts = try site.labs.library.texts(of: Self.lab)
        let session = try Session(
            PlayableLab.edition(texts).lab,
            identity: store.identity(opening: requested, mode: mode, again: true, scope: own.scope), mode: mode)
        let saved = try? store.begin(session.journal.header, texts: texts, clock: clock, scope: own.scope)
        try #require((saved != nil) == (model.ownAttempts(of: person, in: term).count < rules.attempts ?? .max))
        guard let saved else { return }
        sessions.append((session, saved))
        model.attempts.append(
            .init(
                person: person, term: term, isExam: rules.isExam, mode: mode.rawValue, began: clock,
                edition: model.edition))
    }

    /// Does the next step's task, or checks it and continues.
    private func work(on index: Int) throws {
        let attempt = model.attempts[index]
        let (checked, done) = attempt.inputs.last.map { ($0.checked, $0.done) } ?? (0, 0)
        guard checked < (attempt.mode == "lab" ? 3 : 4), checked != attempt.edition.faultyStep else { return }
        // After a regrade, the learner may still be in a step that has passed.
        for input in checked == done ? [Input.next, .command("db.t.insertOne({})")] : [.check, .next] {
            try store(input, in: index)
        }
        model.attempts[index].inputs.append((clock, done, checked + 1))
    }

    private func store(_ input: Input, in index: Int) throws {
        let before = sessions[index].session
        let effects = sessions[index].session.handle(input, clock: clock)
        let session = sessions[index].session
        var line = try #require(PendingLine(after: before, in: session, to: sessions[index].saved))
        line.outcome = InputOutcome(session: session, effects: effects, verdicts: session.currentVerdicts)
        try #require(try site.host.store.append([line]) == [nil])
    }

    // MARK: Written answers and uploads

    private static let question = QuestionID(step: 1, number: 1)

    /// Random events alone may never let an upload or a written answer decide a grade.
    func beginWithGradedUpload() async throws {
        // This stores the maximums.
        _ = try grades()
        let term = model.terms[0].countsHomeWork ? 0 : 1
        let person = pick(model.terms[term].members.sorted())
        try await upload(by: person, to: term)
        try await mark(person, in: term, shares: [0.5])
    }

    /// Texts repeat, so that an earlier grade applies again.
    private func write(in index: Int) throws {
        let (text, attempt) = (pick(["A", "B", "C"]), model.attempts[index])
        try store(.write(Self.question, text), in: index)
        if attempt.inputs.isEmpty { model.attempts[index].inputs = [(clock, 0, 0)] }
        if attempt.answers.last?.text != text { model.attempts[index].answers.append((clock, text)) }
    }

    private func mark(_ person: Int, in term: Int, shares: [Double] = [0, 0.25, 0.5, 1, 1]) async throws {
        let (id, path) = (try #require(people[person]).person.id, "/classes/\(classes[term].id)")
        let alias = try await site.get("\(path)/people/\(id)/grades/\(Self.lab)", headers: staff).text(
            after: "?answer=", until: "\"")
        let expected = model.answer(of: person, in: term)?.text
        try #require((alias == nil) == (expected == nil))
        guard let alias, let expected else { return }
        let part = "questions/\(Self.lab)/\(Self.question)"
        let page = try await site.get("\(path)/\(part)?answer=\(alias)", headers: staff)
        try #require(page.text(after: "id=\"written-text\"", ">") == expected)
        let maximum = try #require(Double(page.text(after: "name=\"points\"", "max=\"", until: "\"") ?? ""))
        let share = pick(shares)
        try await post(part, in: term, [("answer", alias), ("points", "\(share * maximum)")])
        model.terms[term].marks[person, default: [:]][expected] = share
    }

    /// Work that has passed the first step, with the class's values or from home.
    private func upload(by person: Int, to term: Int) async throws {
        let (owner, labClass) = (try #require(people[person]).person, classes[term])
        let (mode, isFromHome, text) = (pick([Mode.lab, .challenge]), pick([false, true]), pick(["A", "D"]))
        let salt = isFromHome ? nil : labClass.salt(learner: owner.learner, lab: Self.lab)
        var session = try Session(
            site.labs.edition(of: Self.lab).lab,
            identity: SessionIdentity(lab: Self.lab, learner: owner.learner, salt: salt), mode: mode)
        for input in [Input.command("db.t.insertOne({})"), .check, .write(Self.question, text)] {
            _ = session.handle(input, clock: clock)
        }
        let file = NewUpload(name: "\(uploadIDs.count).submission", bytes: Array(try Submission.text(of: session).utf8))
        _ = try site.classStore.add([file], to: labClass.id, clock: clock)
        try QueuedReplays(of: labClass.id, in: site.classStore)?.run(
            with: .inProcess(GradingEditions(library: site.labs.library)))
        let id = try #require(try site.classStore.uploads(in: labClass.id).last).id
        try await post("uploads/\(id)", in: term, [("do", "assign"), ("person", "\(owner.id)")])
        uploadIDs.append(id)
        let work = GradeModel.Attempt(
            person: person, term: term, isExam: false, mode: mode.rawValue, began: clock, edition: model.edition,
            inputs: [(clock, 1, 1)], answers: [(clock, text)])
        model.uploads.append(.init(work: work, isFromHome: isFromHome))
    }

    private func decideUpload(in term: Int) async throws {
        guard let index = model.uploads.lastIndex(where: { $0.work.term == term }) else { return }
        let choice = pick(["yes", "yes", "no", "default"])
        try await post("uploads/\(uploadIDs[index])", in: term, [("do", "decide"), ("counts", choice)])
        model.uploads[index].decision = ["yes": true, "no": false][choice]
    }

    private func noteSources(of grade: LabGrade?) {
        guard let work = grade?.work, grade?.override == nil, work.earned > 0 else { return }
        if case .upload = work.source { gradeSources.insert("upload") }
        if work.writtenPoints > 0 { gradeSources.insert("written") }
    }

    // MARK: Places

    func connectPlatforms(seed: UInt64) throws -> [ModelledPlatform] {
        try zip(classes, [SimulatedPlatform.Product.canvas, .moodle]).map {
            try ModelledPlatform($1, for: $0.id, lab: Self.lab, on: site, seed: seed)
        }
    }

    /// Nothing is sent for an excused learner, or by an ended class.
    func percentagesToSend(in term: Int) -> [PersonID: Double] {
        var percentages: [PersonID: Double] = [:]
        for (number, member) in people where model.terms[term].ended == nil {
            let grade = model.grade(of: number, in: term, now: WallTime.now()) ?? 0
            if grade >= 0 { percentages[member.person.id] = 100 * grade / model.maximum(in: term) }
        }
        return percentages
    }

    func grades() throws -> [String] {
        try site.classStore.classes().flatMap { labClass in
            try site.labs.grader(of: labClass).grades(of: labClass).rows.compactMap { row in
                row.grades[Self.lab].flatMap {
                    $0.text == LabGrade.noGrade ? nil : "\(labClass.id) \(row.member.person.id) \($0.text)"
                }
            }
        }
    }

    /// Returns the grades.
    func compare(after event: String) async throws -> [Double] {
        var all: [Double] = []
        for term in classes.indices {
            let labClass = try #require(try site.classStore.labClass(id: classes[term].id))
            let path = "/classes/\(labClass.id)"
            let gradebook = try await site.get("\(path)/gradebook", headers: staff)
            let dashboard = try await site.get("\(path)?lab=\(Self.lab)", headers: staff)
            let plain = try await site.get("\(path)/grades.csv", headers: staff).body.split(separator: "\n")
            let stored = try StoredClass(labClass, in: site.classStore, at: .folder(""), library: site.labs.library)
            let verified = try stored.reportedGrades(Deadlines(), lab: nil).map(\.grade.line)
            let grades = try site.labs.grader(of: labClass).grades(of: labClass)
            for (row, entry) in grades.rows.enumerated() {
                let (number, member) = try #require(people.first { $0.value.person.id == entry.member.person.id })
                let (id, grade) = (member.person.id, model.grade(of: number, in: term, now: WallTime.now()))
                let wanted = grade.map { $0 < 0 ? "excused" : Points.text($0) }
                let comment: Comment = "person \(number) in class \(term), after \(event)"
                let lab = "people/\(id)/grades/\(Self.lab)"
                try #require(gradebook.text(after: "\(lab)\">") == wanted, comment)
                try #require(
                    dashboard.text(after: "learner-\(id)\"", "<td class=\"number\">") == wanted ?? "0", comment)
                let cell = plain[row + 2].split(separator: ",", omittingEmptySubsequences: false)[1]
                try #require(cell == (wanted == "excused" ? "EX" : wanted ?? ""), comment)
                let full = wanted.map { $0 == "excused" ? $0 : "\($0) of \(Points.text(model.maximum(in: term)))" }
                let line = "Grade of \(member.person.name) in \(Self.lab): \(full ?? "")"
                try #require(full == nil || verified.contains { $0.hasPrefix(line) }, comment)
                if let grade, grade > 0 {
                    let score = grades.scores(now: WallTime.now())[id]?[Self.lab]
                    try #require(score?.points == grade && score?.maxPoints == model.maximum(in: term), comment)
                }
                let pages = [
                    ("\(path)/\(lab)", staff), ("/labs/\(Self.lab)/assignment?class=\(labClass.id)", member.headers),
                ]
                for (page, headers) in pages {
                    let answer = try await site.get(page, headers: headers)
                    let shown = answer.text(after: "id=\"grade\"><b>")?.lowercased()
                    try #require(answer.status == 200, comment)
                    try #require(shown ?? "no grade" == wanted ?? "no grade", comment)
                }
                noteSources(of: entry.grades[Self.lab])
                all += grade.map { [$0] } ?? []
            }
            try #require(grades.rows.count == model.terms[term].members.count)
        }
        return all
    }
}
