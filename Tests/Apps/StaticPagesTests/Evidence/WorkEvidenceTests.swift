import Foundation
import Grading
import LabEngine
import LabFormat
import LabLibrary
import LabViews
import Storage
import SystemIO
import TestSupport
import Testing

@testable import StaticPages

@Suite("Evidence of stored and submitted work")
final class WorkEvidenceTests {
    private static let lab = "scale-out/overview"
    private static let library = LabSearchPath(
        folders: LabsFolder.released.filter { $0.version == "0.7.0" }.map { $0.labs })

    private let folder: String
    private let editions = GradingEditions(library: WorkEvidenceTests.library)
    private let store: DataStore

    init() throws {
        folder = try temporaryFolder().path
        store = try DataStore()
    }

    @discardableResult
    private func play(_ learner: String, _ inputs: [Input], mode: Mode = .lab, seed: UInt64? = nil) throws
        -> LearnerWork
    {
        let texts = try Self.library.texts(of: Self.lab)
        let edition = try PlayableLab.edition(texts)
        var session = try Session(
            edition.lab, enhancements: edition.enhancements,
            identity: SessionIdentity(lab: Self.lab, learner: learner, practiceSeed: seed), mode: mode)
        let saved = try store.begin(session.journal.header, texts: texts, clock: 1)
        for input in inputs {
            let previous = session.journal.lines.last
            _ = session.handle(input, clock: 2)
            try store.append(#require(session.journal.lines.last), after: previous, to: saved)
        }
        return try LearnerWork(of: learner, store: store, library: Self.library)
    }

    /// The evidence of the work's submission file, and whether it needed a replay that the grader had not accepted.
    private func submitted(_ work: LearnerWork) throws -> (evidence: WorkEvidence, wasUntrusted: Bool) {
        let submission = try PreparedSubmission(
            work.attempts(on: Self.lab, orPractice: true), of: work, for: .storeOwner)
        let file = try SubmissionTarget.folder(folder + "/").write(submission).path
        var wasUntrusted = false
        let evidence = try WorkEvidence(file: file, editions: editions, grader: .inProcess(editions)) {
            wasUntrusted = true
        }
        return (evidence, wasUntrusted)
    }

    @Test("Stored work and its submission have one digest, and both name help from other attempts")
    func sameWork() throws {
        try play("Ada", [.hint])
        let work = try play("Ada", [.command("'<script>'")], mode: .challenge)
        let stored = try WorkEvidence(lab: Self.lab, of: work, editions: editions)
        let (file, wasUntrusted) = try submitted(work)
        #expect(stored.digest != nil && stored.digest == file.digest)
        #expect(!wasUntrusted && file.page.contains("verify accepts this submission"))
        for page in [stored.page, file.page] {
            #expect(page.contains("1 hint (lab mode, attempt 1)"))
            #expect(page.contains("&lt;script") && !page.contains("<script"))
        }
    }

    @Test("Each step that was reached has its scene, with ids of its own")
    func scenes() throws {
        let inputs: [Input] = [.solution(run: true), .check, .command("wait('5h')"), .next, .command("wait('1h')")]
        let evidence = try WorkEvidence(lab: Self.lab, of: play("Ada", inputs), editions: editions)
        let titles = evidence.report.steps.map(\.scene?.title)
        #expect(
            titles[0]?.contains("in step 1, at 0:15:") == true && titles[1]?.contains("in step 2, at 6:15:") == true)
        #expect(titles[2] == nil)
        #expect(evidence.page.ranges(of: "data-scene=\"shards\"").count == 2)
        let ids = evidence.page.matches(of: /\sid="([^"]*)"/).map { String($0.1) }
        #expect(Set(ids).count == ids.count)
        let used = Set(evidence.page.matches(of: /var\((--[\w-]+)/).map { String($0.1) })
        #expect(used.filter { !evidence.page.contains("\($0):") } == [])
    }

    @Test("Practice is shown if there is nothing else, and marked")
    func practice() throws {
        let work = try play("Ada", [.check], seed: 5)
        #expect(
            try WorkEvidence(lab: Self.lab, of: work, editions: editions).report.caveat?.hasPrefix("Practice") == true)
        let (file, wasUntrusted) = try submitted(work)
        #expect(wasUntrusted && file.report.verification?.refusal?.contains("practice") == true)
    }

    @Test("Learners with similar names get a folder each")
    func similarNames() throws {
        let pages = try ["Jo Ann", "Jo-Ann"].map {
            try WorkEvidence(lab: Self.lab, of: play($0, [.check]), editions: editions)
        }
        let folders = try (pages + pages).map { try ReportFolder(for: $0, prefix: folder + "/").write($0).folder }
        #expect(folders == ["", "-2", "", "-2"].map { "\(folder)/jo-ann-scale-out-overview-report\($0)" })
    }

    @Test("Missing work and a foreign page are errors of this library")
    func errors() throws {
        let work = try LearnerWork(of: "Ada", store: store, library: Self.library)
        #expect(throws: PlainError.self) { try WorkEvidence(lab: Self.lab, of: work, editions: self.editions) }
        try "<html>".write(toFile: folder + "/report.html", atomically: false, encoding: .utf8)
        #expect(throws: PlainError.self) { try ReportFolder(self.folder) }
    }
}
