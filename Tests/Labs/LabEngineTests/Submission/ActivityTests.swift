import Testing

@testable import LabEngine

@Suite("Activity in a submission")
struct ActivityTests {
    /// Inputs with their times, in seconds.
    private func activity(_ inputs: [(Int64, Input)]) throws -> Activity {
        var session = try Shop.session()
        for (clock, input) in inputs { _ = session.handle(input, clock: clock) }
        return Activity(session.journal.lines)
    }

    @Test("Reports when points were first reached, and does not count long pauses as work")
    func times() throws {
        let found = try activity([
            (1_000, Shop.items[0]), (1_060, Shop.items[1]), (1_100, .answer(1, "1")), (9_000, .check),
            (50_000, .undo(1)),
        ])
        #expect(found.began == 1_000)
        #expect(found.reached == 9_000)
        #expect(found.ended == 50_000)
        #expect(found.worked == 100)
        #expect(!found.clockWentBack)
        #expect(try activity([(9_000, .hint), (1_000, .hint)]).clockWentBack)
    }

    @Test("Reports the help that was used, and the failed parts with their final state")
    func failures() throws {
        let found = try activity([
            (1, .check), (2, .hint), (3, .hint), (4, .hint), (5, .reveal(1)), (6, .reveal(1)),
            (7, .solution(run: true)),
            (8, .check),
        ])
        #expect(found.hints == 2, "a third one is refused")
        #expect(found.revealedBlanks == 1)
        #expect(found.solutions == 1)
        #expect(found.failures.map(\.part) == ["check-1", "quiz-1"])
        #expect(found.failures.allSatisfy { $0.times == 1 && $0.solved })
        #expect(found.failures.first?.title == "Items")
        #expect(found.failures.map(\.unanswered) == [nil, true])
        #expect(try activity([(1, .answer(1, "2")), (2, .check)]).failures.map(\.unanswered) == [nil, nil])
    }

    @Test("Files with equal inputs have one hash, and another one if the times differ")
    func equal() throws {
        let (first, second) = (try activity([(1, .check)]), try activity([(2, .check)]))
        #expect(first.inputsHash == second.inputsHash)
        #expect(first.timedInputsHash != second.timedInputsHash)
        #expect(try first.inputsHash != activity([(1, .hint)]).inputsHash)
    }
}
