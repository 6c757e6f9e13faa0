import Testing

@testable import LabEngine
@testable import LabFormat

@Suite("The order of a question's options")
struct OptionDrawTests {
    private static let options = ["a", "b", "c", "both"].map {
        QuizBlock.Option(text: $0, right: $0 == "a", why: "", last: $0 == "both")
    }

    private func order(_ seed: UInt64, step: Int = 1, quiz: Int = 1) -> String {
        OptionDraw.order(Self.options, seed: seed, step: step, quiz: quiz).map(\.text).joined()
    }

    @Test("Every order occurs about as often, and an option marked last stays there")
    func shuffled() {
        let orders = Dictionary(grouping: 0..<600) { order(UInt64($0) &* 0x9E37_79B9_7F4A_7C15) }.mapValues(\.count)
        #expect(orders.count == 6)
        #expect(orders.keys.allSatisfy { $0.hasSuffix("both") })
        #expect(orders.values.allSatisfy { (60...140).contains($0) })
    }

    @Test("A learner's questions have orders of their own, the same ones each time")
    func questions() {
        #expect(order(7) == order(7))
        #expect(Set((1...20).map { order(7, quiz: $0) }).count > 3)
        #expect(Set((1...20).map { order(7, step: $0) }).count > 3)
    }

    @Test("A session and its replay have the drawn order; one that began before orders were drawn keeps the file's")
    func replayed() throws {
        func texts(_ session: Session) -> [String] {
            guard case .options(let options) = session.step.quizzes[0].response else { return [] }
            return options.map(\.text)
        }
        let learners = (1...20).map { "learner-\($0)" }
        let drawn = try learners.map { try Shop.session(learner: $0, options: .drawn) }
        #expect(Set(drawn.map { texts($0).last }).count > 1)
        for session in drawn {
            let again = try Replay.session(
                Sample.lab(Shop.text), header: session.journal.header, lines: session.journal.lines)
            #expect(texts(again) == texts(session))
        }
        let early = try Shop.session(options: .file)
        #expect(early.journal.header.options == nil)
        #expect(texts(early).last == "huge")
    }
}
