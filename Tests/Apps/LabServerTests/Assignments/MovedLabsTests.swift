import Classroom
import Foundation
import Grading
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Logging
import Storage
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("An edition that a server has offered stays valid, and a learner's own copy does not become valid")
struct MovedLabsTests {
    private let lab: AssignedLab
    private let log = CollectedLog()
    private var site: Site { lab.managed.site }

    init() throws { lab = try AssignedLab() }

    /// Plays a file as `run` does. Its check passes without any work.
    private func playInTerminal(in folder: String) throws {
        try site.folder.write(AssignedLab.text.replacing("== 1", with: "== 0"), to: "\(folder)/\(AssignedLab.id).md")
        let texts: LogicTexts = try library(folder).texts(of: AssignedLab.id)
        let access: LabAccess = try lab.managed.classes.access(
            of: lab.learner.person.learner, to: AssignedLab.id, in: lab.managed.site.labs.library)
        let identity = SessionIdentity(
            lab: AssignedLab.id, learner: lab.learner.person.learner, salt: access.enrolment?.salt)
        var session = try Session(PlayableLab.edition(texts).lab, identity: identity)
        let saved = try site.host.store.begin(session.journal.header, texts: texts, clock: 1)
        _ = session.handle(.check, clock: 1)
        try site.host.store.append(try #require(session.journal.lines.last), after: nil, to: saved)
    }

    private func library(_ folder: String) -> LabSearchPath {
        LabSearchPath(folders: [LabsFolder(root: site.folder.appending(path: folder, directoryHint: .isDirectory))])
    }

    /// The grade on a server that starts with an edited lab in this folder.
    private func grade(servedFrom folder: String) throws -> String? {
        try site.folder.write(AssignedLab.text.replacing("== 1", with: "== 2"), to: "\(folder)/\(AssignedLab.id).md")
        let (labs, labClass) = (LabProvider(library(folder), store: site.host.store), try lab.managed.labClass)
        let audit = EditionAudit(labs: labs, log: Logger(label: "test") { [log] _ in log })
        for _ in 1...2 { try audit.run() }
        return try labs.grader(of: labClass).grades(of: labClass).rows.first?.grades[AssignedLab.id]?.text
    }

    @Test func workInABrowserSurvivesAnEditAndAMove() async throws {
        try await lab.insert()
        #expect(try grade(servedFrom: "moved") == "6 of 8" && log.messages.isEmpty)
    }

    /// The work of an earlier release is stored in the same way.
    @Test func otherWorkSurvivesOnceAServerHasStartedAtItsPath() throws {
        try playInTerminal(in: "first")
        #expect(try grade(servedFrom: "moved") == "no grade" && log.messages.count == 1)
        #expect(try grade(servedFrom: "first") == "6 of 8")
        #expect(try grade(servedFrom: "moved") == "6 of 8" && log.messages.count == 1)
    }

    @Test func aModifiedCopyIsNotCountedAndTheLearnerIsTold() async throws {
        try playInTerminal(in: "own")
        for path in [AssignedLab.path, AssignedLab.path + "/finish", "/"] {
            let page: String = try await lab.managed.get(path, as: lab.learner).body
            #expect(page.contains("Not counted: done in a modified copy of the lab"), "\(path)")
        }
        try await lab.type("1")
        #expect(try grade(servedFrom: "labs") == "no grade" && log.messages.count == 1)
    }
}
