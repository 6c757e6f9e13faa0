import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("A query and its answer are a complete exercise")
struct TestDataTests {
    private static let top = "db.books.find().sort({ price: -1, _id: 1 }).limit(2)"

    private static func text(_ answer: String, attributes: String = "") -> String {
        """
        ---
        title: Books
        modes: [lab, expert]
        ---
        ## Query
        ```shell setup
        db.books.insertMany([
          { _id: 1, title: "Atlas", shelf: "a", price: 9.5, tags: ["map", "old"], sold: ISODate("2020-01-05") },
          { _id: 2, title: "Birds", shelf: "b", price: 12, tags: ["new"], sold: ISODate("2020-03-01") },
          { _id: 3, title: "Cacti", shelf: "a", price: 3.25, tags: ["new", "old", "thin"], sold: ISODate("2021-02-01") },
          { _id: 4, title: "Dunes", shelf: "c", price: 20, tags: ["map"], sold: ISODate("2021-06-01") },
          { _id: 5, title: "Earth", shelf: "b", price: 7, tags: ["thin"], sold: ISODate("2019-06-01") },
        ])
        ```
        ```exercise \(attributes) "Books"
        ```
        ```exercise answer
        \(answer)
        ```
        """
    }

    private func result(of code: String, in text: String, mode: Mode = .lab, behaviour: Int = Behaviour.current) throws
        -> ExerciseResult
    {
        var session = try Session(
            Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "ann"), mode: mode)
        session.rules = InputRules(behaviour: behaviour)
        return try #require(session.handle(.exercise(1, code)).last?.exerciseResult)
    }

    private func updated(_ text: String) throws -> LabUpdate {
        try #require(LabUpdate(LogicTexts(path: "sample/sample.md", lab: text, enhancements: [])))
    }

    @Test(
        "Copies fail lists of ids and typed results, and no right code",
        arguments: [
            ("db.books.find({ shelf: 'a' })", "", "db.books.find({ _id: { $in: [1, 3] } })", false),
            ("db.books.find({ shelf: 'a' })", "", "db.books.find({ title: /^(Atlas|Cacti)$/ })", false),
            ("db.books.find({ shelf: 'a' })", "hardcoded=practice", "db.books.find({ _id: { $in: [1, 3] } })", true),
            ("db.books.countDocuments({ shelf: 'a' })", "", "db.books.findOne() ? 2 : 0", false),
            ("db.books.deleteMany({ shelf: 'c' })", "", "db.books.deleteOne({ _id: 4 })", false),
            ("db.books.deleteOne({ shelf: 'c' })", "", "db.books.deleteMany({ shelf: 'c' })", true),
            ("db.books.find({ title: 'Atlas' })", "", "db.books.findOne({ title: /Atlas/ })", true),
            ("db.books.find({ title: /ds/ })", "", "db.books.find({ title: /ds$/ })", true),
            ("db.books.find({ title: { $lt: 'C' } })", "", "db.books.find({ title: { $lte: 'Birds' } })", true),
            ("db.books.deleteMany({ price: 12 })", "", "db.books.deleteOne({ price: 12 })", true),
            (top, "order=price", "db.books.find({ _id: { $in: [2, 4] } }).sort({ price: -1 })", false),
            (top, "order=price", "db.books.find().sort({ price: -1, _id: -1 }).limit(2)", true),
            (
                "db.books.find({ price: { $gt: 5 } }).limit(2)", "anyrows",
                "db.books.find({ price: { $gt: 10 } }).limit(2)", true
            ),
            ("db.books.find({ price: { $gt: 5 } }).limit(2)", "anyrows", "db.books.find({ shelf: 'a' })", false),
            ("db.books.find({ price: { $gt: 5 } }).limit(2)", "anyrows", "db.books.find({ price: { $gt: 5 } })", false),
        ])
    func copies(answer: String, attributes: String, code: String, isCorrect: Bool) throws {
        #expect(try result(of: code, in: Self.text(answer, attributes: attributes)).isCorrect == isCorrect)
    }

    @Test("A learner sees the document, except in expert mode, and earlier work keeps its verdict")
    func counterexample() throws {
        let text = Self.text("db.books.find({ shelf: 'c' }, { price: 1 })")
        let code = "db.books.find({ _id: 4 }, { price: 1 })"
        let notes = try result(of: code, in: text).notes.joined()
        #expect(notes.contains(/If books also has \{ _id: \d+, title: "Dunes \d", shelf: "c", price: 20,/))
        #expect(notes.contains("your result differs. Expected 2 documents") || notes.contains("1 missing document."))
        #expect(try !result(of: code, in: text, mode: .expert).notes.joined().contains("Dunes"))
        #expect(try result(of: code, in: text, behaviour: 23).isCorrect)
    }

    @Test(
        "An update adds the variant that fails wrong code, once",
        arguments: [
            ("find({ price: { $gte: 10 } })", "find({ price: { $gt: 10 } })", "find({ price: { $not: { $lt: 10 } } })"),
            ("find({ price: 20 })", "find({ price: { $gte: 20 } })", "find({ price: { $in: [20] } })"),
            (
                "find({ shelf: 'c', price: { $gt: 1 } })", "find({ shelf: 'c' })",
                "find({ price: { $gt: 1 }, shelf: /c/ })"
            ),
            (
                "find({ tags: { $all: ['map', 'old'] } })", "find({ tags: ['map', 'old'] })",
                "find({ $and: [{ tags: 'old' }, { tags: 'map' }] })"
            ),
            (
                "find({ sold: { $lt: ISODate('2021-01-01') } })", "find({ sold: { $lte: ISODate('2021-01-01') } })",
                "find({ sold: { $lte: ISODate('2020-12-31') } })"
            ),
            ("find({ shelf: 'c' })", "find({ price: { $gt: 15 } })", "find({ shelf: { $in: ['c'] } })"),
            ("findOne({ title: 'Cacti' })", "findOne({ _id: 3 })", "find({ title: 'Cacti' })"),
            (
                "updateMany({ price: { $lt: 7 } }, { $push: { tags: 'map' } })",
                "updateMany({ price: { $lte: 6 } }, { $push: { tags: 'map' } })",
                "updateMany({ price: { $not: { $gte: 7 } } }, { $push: { tags: { $each: ['map'] } } })"
            ),
        ])
    func update(answer: String, wrong: String, right: String) throws {
        let text = Self.text("db.books." + answer)
        #expect(try result(of: "db.books." + wrong, in: text).isCorrect)
        let update = try updated(text)
        #expect(update.problem == nil)
        #expect(try !result(of: "db.books." + wrong, in: update.text).isCorrect, "\(update.text)")
        #expect(try result(of: "db.books." + right, in: update.text).isCorrect, "\(update.text)")
        #expect(try updated(update.text).summary == nil)
    }

    @Test func aVariantHasNoVariableThatTheAnswerDoesNotUse() throws {
        let text = Self.text("db.books.find({ shelf: 'c' })")
            .replacing(
                "title: Books", with: "title: Books\nvariables: { one: { pick: [a, b] }, two: { pick: [b, a] } }"
            )
            .replacing("## Query", with: "## Query\n${one} ${two}\n")
        #expect(try updated(text).text.contains(/\$set: \{ shelf: "[ab]" \}/))
    }
}
