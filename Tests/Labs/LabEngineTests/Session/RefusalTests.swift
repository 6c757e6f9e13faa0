import LabFormat
import LabShell
import Testing

@testable import LabEngine

@Suite("Refusals and reasons are data")
struct RefusalTests {
    @Test("No number in an input traps", arguments: [Int.min, Int.min + 1, -1, 0, 99, Int.max])
    func numbers(number: Int) throws {
        var session = try Shop.session()
        session.type(Shop.items)
        let inputs: [Input] = [
            .runShown(number), .fill(number, "1"), .reveal(number), .answer(number, "1"), .answer(1, "\(number)"),
            .undo(number), .replay(behaviour: number),
        ]
        for input in inputs { #expect(session.type(input).refusals.count == 1, "\(input)") }
        for line in [":\(number)", ":fill \(number) 1", ":reveal \(number)", ":answer \(number) 1", ":undo \(number)"] {
            if case .input(let input) = TypedLine(line, quizzes: 2) {
                #expect(session.type(input).refusals.count == 1, "\(line)")
            }
        }
        #expect(!session.hasPassed(step: number))
        #expect(!session.isAnswered(quiz: number))
        var solved = SolvedSteps()
        let edition = LabEdition(lab: session.plan.lab, enhancements: [])
        #expect(throws: SessionError.noStep(lab: "sample/sample", step: number, of: 3)) {
            try solved.session(entering: number, of: edition, identity: session.identity, mode: .lab)
        }
    }

    @Test("No clock in a journal traps")
    func clocks() throws {
        var session = try Shop.session()
        for clock in [Int64.min + 1, .min, .max, .min] { _ = session.handle(.check, clock: clock) }
        #expect(Activity(session.journal.lines).clockWentBack)
    }

    @Test("A false comparison carries both values")
    func comparison() throws {
        let reasons = try Shop.session().verdictsWithAdvice[0].reasons
        #expect(reasons.first?.details == ["left null, right null"])
        #expect(reasons.last?.details == ["left 1, right 3"])
    }

    @Test("An empty blank carries its remedy")
    func emptyBlank() throws {
        var session = try Shop.session()
        try session.solveSteps(before: 3)
        let reasons = session.currentVerdicts.first { $0.part == .fill }?.reasons
        #expect(reasons?.first == Reason(notes: ["blank 1 is empty"], remedy: .fill(blank: 1)))
    }
}
