import LabEngine
import Testing

@Suite("Parsing a typed line")
struct TypedLineTests {
    @Test(
        "Session commands start with a colon; other lines go to the shell",
        arguments: [
            ("sh.status()", .input(.command("sh.status()"))),
            ("  db.a.find({ a: ':check' })", .input(.command("  db.a.find({ a: ':check' })"))),
            ("", .empty), ("   ", .empty),
            (":check", .input(.check)), ("  :next  ", .input(.next)), (":hint", .input(.hint)),
            (":solution", .input(.solution(run: false))), (":solution run", .input(.solution(run: true))),
            (":1", .input(.runShown(1))), (":12", .input(.runShown(12))),
            (":undo", .input(.undo(1))), (":undo 3", .input(.undo(3))),
            (":fill 2 M40", .input(.fill(2, "M40"))), (":fill 1  two words ", .input(.fill(1, "two words"))),
            (":reveal 2", .input(.reveal(2))), (":answer 2", .input(.answer(1, "2"))),
            (":answer 1,3", .input(.answer(1, "1,3"))),
            (":chart Batch time", .view(word: "chart", argument: "Batch time")),
            (":quit", .view(word: "quit", argument: "")),
        ] as [(String, TypedLine)])
    func words(line: String, expected: TypedLine) {
        #expect(TypedLine(line) == expected)
    }

    @Test("With several quizzes, :answer can name one, and defaults to the first open one")
    func severalQuizzes() {
        #expect(TypedLine(":answer 2 1,3", quizzes: 2, openQuiz: 1) == .input(.answer(2, "1,3")))
        #expect(TypedLine(":answer 3", quizzes: 2, openQuiz: 2) == .input(.answer(2, "3")))
        #expect(TypedLine(":answer 1 3", quizzes: 1) == .input(.answer(1, "3")))
        #expect(TypedLine(":answer 1 1", quizzes: 1) == .input(.answer(1, "1")))
        #expect(TypedLine(":answer 1, 3", quizzes: 1) == .input(.answer(1, "1, 3")))
        #expect(TypedLine(":answer 3 shards", quizzes: 1) == .input(.answer(1, "3 shards")))
    }

    @Test(
        "An invalid line gets a usage message",
        arguments: [
            (":chekc", "Unknown command \":chekc\". Did you mean :check?"),
            (":frobnicate", "Unknown command \":frobnicate\". Type :help for a list."),
            (":", "Unknown command \":\". Type :help for a list."),
            (":check now", ":check takes no arguments."),
            (":topology shard-01", ":topology takes no arguments."),
            (":replication now", ":replication takes no arguments."),
            (
                ":solution walk",
                "Unknown argument \"walk\". Usage: :solution, or :solution run to also run it."
            ),
            (
                ":answer 2 1",
                "There is no question 2: this step has only 1 question. To choose several options, type :answer N,M."
            ),
            (":undo x", "\"x\" is not a positive integer. Usage: :undo [N]"),
            (":undo 0", "\"0\" is not a positive integer. Usage: :undo [N]"),
            (":undo 99999999999999999999", "\"99999999999999999999\" is not a positive integer. Usage: :undo [N]"),
            (":fill 2", "Usage: :fill N VALUE, where N is the number of a blank."),
            (":answer", "Usage: :answer N for option N, or :answer VALUE."),
            (":-1", "Unknown command \":-1\". Type :help for a list."),
        ])
    func problems(line: String, message: String) {
        #expect(TypedLine(line) == .problem(message))
    }
}
