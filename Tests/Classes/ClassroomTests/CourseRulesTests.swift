import Classroom
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import Storage
import TestSupport
import Testing

@Suite("Work counts for every course whose rules it meets")
final class CourseRulesTests {
    private static let solved: [Input] = [.command("db.t.insertOne({ _id: 1 })"), .check]

    private let root: URL
    private let store: DataStore
    private var library: LabSearchPath { LabSearchPath(from: root) }

    init() throws {
        root = try temporaryFolder()
        store = try DataStore()
        for file in ["labs/t/base.md", "labs/t/more.md"] { try root.write(SampleLab.base, to: file) }
        let labs = "[t/base, { lab: t/more, requires: [t/base] }]"
        for (name, modes) in [("easy", "lab, challenge"), ("hard", "challenge")] {
            try root.write(
                "---\ntitle: \(name)\nlabs: \(labs)\nmodes: [\(modes)]\naudience: All.\nstory: None.\n---\n",
                to: "labs/courses/\(name).md")
        }
    }

    private func play(
        _ lab: String, _ inputs: [Input] = solved, course: String = "", mode: Mode = .lab, seed: UInt64? = nil
    ) throws {
        let texts = try library.texts(of: lab)
        let edition = try PlayableLab.edition(texts)
        let identity = SessionIdentity(course: course, lab: edition.lab.id, learner: "Ada", practiceSeed: seed)
        var session = try Session(edition.lab, identity: identity, mode: mode)
        let saved = try store.begin(session.journal.header, texts: texts, clock: 1)
        for input in inputs {
            let previous = session.journal.lines.last
            _ = session.handle(input, clock: 2)
            try store.append(try #require(session.journal.lines.last), after: previous, to: saved)
        }
    }

    private func progress(_ name: String) throws -> CourseProgress {
        try CourseProgress(
            try #require(try library.course(named: name)), learner: "Ada", store: store, library: library)
    }

    @Test("Work outside a course, or in another one, counts", arguments: ["", "hard", "Group A"])
    func anyCourse(course: String) throws {
        try play("t/base", course: course, mode: .challenge)
        for name in ["easy", "hard"] {
            #expect(try progress(name).points == 3)
            #expect(try progress(name).next?.lab == "t/more")
        }
        #expect(try ProgressReport(store: store, library: library).courses().map(\.course.id) == ["easy", "hard"])
    }

    @Test("Practice and a mode that the course does not allow do not count")
    func modes() throws {
        try play("t/base")
        try play("t/base", mode: .challenge, seed: 5)
        #expect(try progress("easy").done == 1)
        #expect(try !progress("hard").isStarted)
    }

    @Test("An easier copy of a lab does not count")
    func easierCopy() throws {
        try root.write(SampleLab.base.replacing("== 1", with: "== 0"), to: "own/t/base.md")
        try play(root.appending(path: "own/t/base.md").path, [.check])
        #expect(try store.summaries().map(\.status.points) == [3])
        #expect(try !progress("easy").isStarted)
    }

    @Test("Work still counts after the course's lab was edited")
    func editedLab() throws {
        try play("t/base")
        try root.write(SampleLab.base.replacing("== 1", with: "== 2"), to: "labs/t/base.md")
        #expect(try progress("easy").points == 3)
    }

    @Test("A course refuses other labs, other modes, and labs whose prerequisites are not done")
    func refusals() throws {
        let hard = try progress("hard")
        #expect(hard.refusal(toOpen: "t/other", mode: .challenge, isGraded: true) == .labNotInCourse)
        #expect(hard.refusal(toOpen: "t/base", mode: .lab, isGraded: true) == .modeNotOffered)
        #expect(hard.refusal(toOpen: "t/more", mode: .challenge, isGraded: true) == .prerequisiteNotDone(hard.labs[0]))
        #expect(hard.refusal(toOpen: "t/more", mode: .challenge, isGraded: false) == nil)
    }

    @Test("A lab with work in it can be continued before its prerequisite is done")
    func started() throws {
        try play("t/more", [.check])
        #expect(try progress("easy").refusal(toOpen: "t/more", mode: .lab, isGraded: true) == nil)
    }
}
