import Foundation
import Grading
import LabEngine
import LabFormat
import LabLibrary
import Storage
import StoreTestSupport
import SystemIO
import TestSupport
import Testing

/// A temporary folder with the labs `t/base` and `t/more`, worth 3 points each, a course of both, and a progress store.
final class Classroom {
    static let solved: [Input] = [.command("db.t.insertOne({ _id: 1 })"), .check]
    /// 2026-09-28 08:00 UTC.
    static let monday: Int64 = 1_790_582_400

    let store: DataStore
    private let root: URL
    var library: LabSearchPath { LabSearchPath(from: root) }

    /// With `isOnDisk`, the store is in the folder `data`.
    init(isOnDisk: Bool = false) throws {
        root = try temporaryFolder()
        store = try isOnDisk ? DataStore(folder: root.appending(path: "data")) : TestStore.open()
        for name in ["base", "more"] { try write(SampleLab.base, to: "labs/t/\(name).md") }
        try write(
            "---\ntitle: Both\nlabs: [t/base, t/more]\nmodes: [lab]\naudience: All.\nstory: None.\n---\n",
            to: "labs/courses/both.md")
    }

    func path(_ name: String) -> String { root.path + "/" + name }

    func write(_ text: String, to name: String) throws { try root.write(text, to: name) }

    func write(_ data: Data, to name: String) throws { try root.write(data, to: name) }

    func read(_ name: String) throws -> String { try root.read(name) }

    /// Stores a new attempt whose inputs all arrive at `clock`.
    func play(
        _ learner: String, _ inputs: [Input] = solved, lab: String = "t/base", mode: Mode = .lab, clock: Int64 = monday
    ) throws {
        let texts = try library.texts(of: lab)
        let identity = try store.identity(opening: SessionIdentity(lab: lab, learner: learner), mode: mode, again: true)
        var session = try Session(PlayableLab.edition(texts).lab, identity: identity, mode: mode)
        let saved = try store.begin(session.journal.header, texts: texts, clock: clock)
        for input in inputs {
            let previous = session.journal.lines.last
            _ = session.handle(input, clock: clock)
            try store.append(try #require(session.journal.lines.last), after: previous, to: saved)
        }
    }

    func prepare(
        _ learner: String, lab: String = "t/base", course: String = "", mode: Mode? = nil,
        unnamed: LearnerWork.UnnamedWork = .ifAlone
    ) throws -> PreparedSubmission {
        let work = try LearnerWork(
            of: learner, store: store, library: library, course: course, mode: mode, unnamed: unnamed)
        return try PreparedSubmission(work.attempts(on: lab), of: work, for: .storeOwner)
    }

    /// Writes into the folder `in`.
    @discardableResult
    func submit(_ learner: String, lab: String = "t/base", mode: Mode? = nil) throws -> SubmissionTarget.Written {
        try SubmissionTarget.folder(path("in/")).write(prepare(learner, lab: lab, mode: mode))
    }

    func verify(_ name: String = "in", due: String? = nil) throws -> [VerifiedFile] {
        let graded = Grader.inProcess(GradingEditions(library: library)).grade(try SubmittedFile.find([path(name)]))
        return VerifiedBatch(graded, rules: VerifyRules(deadlines: try Deadlines(due: due.map { [$0] } ?? []))).results
    }
}

/// The message of the `UserError` that `body` throws; empty if it throws none.
func failure(_ body: () throws -> some Any) -> String {
    do {
        _ = try body()
        return ""
    } catch {
        return (error as? any UserError)?.message ?? "\(error) is not a UserError"
    }
}
