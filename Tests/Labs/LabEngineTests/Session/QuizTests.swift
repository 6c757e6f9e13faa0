import Testing

@testable import LabEngine

@Suite("Questions")
struct QuizTests {
    @Test("A wrong try halves the quiz's points, and says why", arguments: [(0, 10), (1, 8), (2, 7), (3, 6), (9, 6)])
    func wrongTries(wrong: Int, points: Int) throws {
        var session = try Shop.session()
        for _ in 0..<wrong {
            #expect(session.type(.answer(1, "2")) == [.answered(quiz: 1, right: false, why: ["Nobody makes them."])])
        }
        #expect(session.type(.answer(1, "1")) == [.answered(quiz: 1, right: true, why: [])])
        session.type(Shop.items + [.check])
        #expect(session.points == points)
    }

    @Test("An invalid choice costs nothing, and an answered question is not asked again")
    func refusals() throws {
        var session = try Shop.session()
        #expect(
            session.type(.answer(1, "7")).refusals == [
                Refusal("\"7\" is not a valid choice. The options are 1 to 2.", remedy: .chooseOptions)
            ])
        #expect(
            session.type(.answer(2, "1")).refusals == [
                Refusal("There is no question 2: this step has only 1 question.", remedy: .rereadStep)
            ])
        session.type(.answer(1, "1"))
        #expect(
            session.type(.answer(1, "1")).refusals == [Refusal("Question 1 is already answered.", remedy: .check)])
        session.type(Shop.items + [.check])
        #expect(session.points == 10)
    }

    @Test("A prediction is made before the commands run, and is judged by their result")
    func prediction() throws {
        var session = try Shop.session()
        session.type(Shop.items + [.answer(1, "1"), .check, .next, .next])
        #expect(session.stepNumber == 3)
        #expect(
            session.type(.runShown(1)).refusals == [
                Refusal(
                    "Make a prediction before you change anything: How many items will there be in twos?",
                    remedy: .answer(question: 1, isOnly: true))
            ])
        #expect(session.type(.command("db.items.countDocuments()")) == [.output("3")])
        #expect(session.type(.answer(1, "1.5")) == [.answered(quiz: 1, right: nil, why: [])])
        session.type(.runShown(1), .fill(1, Shop.size(session)), .fill(2, "1"), .check)
        #expect(session.type(.answer(1, "2.05")).refusals.count == 1)
        #expect(session.hasPassed(step: 3))
        #expect(session.points(ofStep: 3).points == 8)
    }

    @Test("A prediction waits while the sandbox cannot give the value")
    func waiting() throws {
        let text = Shop.text.replacing("db.items.countDocuments() / 2", with: "'db.items.findOne({ _id: 3 })._id'")
        var session = try Session(
            Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "ann", optionOrder: .file))
        session.type(Shop.items + [.answer(1, "1"), .check, .next, .next, .answer(1, "3")])
        func state() -> Verdict.State? { session.verdictsOfCheck().first { $0.part == .quiz }?.state }
        #expect(state() == .waiting)
        session.type(.runShown(1))
        #expect(state() == .holds)
    }
}
