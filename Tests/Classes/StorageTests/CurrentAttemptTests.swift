import Foundation
import LabEngine
import LabFormat
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("A learner has one current attempt, however the lab is opened")
struct CurrentAttemptTests {
    private let store: DataStore

    init() throws { store = try TestStore.open() }

    private func identity(_ course: String, again: Bool = false) throws -> SessionIdentity {
        try store.identity(
            opening: SessionIdentity(course: course, lab: "scale-out/overview", learner: "ann"), mode: .lab,
            again: again)
    }

    @discardableResult
    private func begin(_ course: String, number: Int = 1, inputAt clock: Int64? = nil) throws -> SavedAttempt {
        var header = Samples.header()
        (header.course, header.attempt) = (course, number > 1 ? number : nil)
        let saved = try store.begin(header, texts: Samples.texts, clock: 1)
        var line = Samples.line(1)
        line.clock = clock
        if clock != nil { try store.append(line, after: nil, to: saved) }
        return saved
    }

    @Test("The first attempt records the course, and keeps it", arguments: ["", "scale-out"])
    func keepsCourse(course: String) throws {
        let first = try identity(course)
        #expect(first.course == course && first.attempt == 1)
        try begin(course)
        for other in ["", "scale-out", "autumn"] { #expect(try identity(other) == first) }
    }

    @Test("Starting over makes a new attempt current, and an earlier one can be resumed")
    func againAndBack() throws {
        let first = try begin("", inputAt: 5)
        let next = try identity("autumn", again: true)
        #expect(next.course == "autumn" && next.attempt == 2)
        try begin("autumn", number: 2)
        #expect(try identity("") == next)
        try store.resume(first)
        #expect(try identity("autumn").course == "" && identity("autumn").attempt == 1)
        #expect(try store.summaries().filter(\.isCurrent).map(\.attempt) == [first])
        #expect(try identity("", again: true).attempt == 3)
    }

    @Test("Attempts that an earlier version stored for several courses resume where they stopped")
    func released() throws {
        try begin("", inputAt: 9)
        try begin("autumn", inputAt: 5)
        try begin("autumn", number: 2)
        try begin("scale-out")
        try store.write { try $0.execute(sql: "UPDATE attempt SET selected = FALSE") }
        #expect(try identity("").course == "")
        #expect(try identity("autumn").course == "autumn" && identity("autumn").attempt == 2)
        #expect(try identity("scale-out").course == "", "an attempt without inputs does not hide one with work")
    }

    @Test("A deleted learner is not stored again where learners must join")
    func deleted() throws {
        #expect(throws: StoreError.unknownLearner("ann")) {
            try store.begin(Samples.header(), texts: Samples.texts, clock: 1, addsLearner: false)
        }
        #expect(try store.learners().isEmpty)
    }
}
