import LabShell
import Testing

@Suite struct QueryHintsTests {
    private static let errors: [(String, String?)] = [
        ("SELECT * FROM orders", "db.orders.find()"),
        ("select status, count(*)\nfrom orders group by status;", "db.orders.aggregate([{ $group"),
        ("UPDATE orders SET total = 1", "db.orders.updateMany"),
        ("db.orders.find({ total >= 60 })", "{ total: { $gte: VALUE } }"),
        ("db.orders.find({ 'a.b': <> 60 })", "{ \"a.b\": { $ne: VALUE } }"),
        ("db.orders.find({ total: { > 60 } })", "{ total: { $gt: VALUE } }"),
        ("db.orders.find({ total: $gt: 60 })", "its own braces"),
        ("db.orders.find({}, { customer })", "{ customer: 1 }"),
        ("db.orders.aggregate({ $group: { n: SUM(total) } })", "$sum"), ("sum + db.orders.countDocuments()", nil),
        ("db.orders.find(total < 60)", "{ total: { $lt: VALUE } }"),
        ("db.orders.find(status = 'paid')", "{ status: VALUE }"),
        ("db.orders.find({ a: 1 AND b: 2 })", "with a comma"),
        ("db.orders.find({ a: { $like: 'A%' } })", "regular expression"),
        ("db.orders.find({ $gte: { total: 60 } })", "The field comes first"),
        ("db.orders.find().orderBy('total')", "sort("),
        ("db.orders.find().sort({ total: DESC })", "-1"),
        ("db.orders.aggregate([{ $match: { '$a.b': 5 } }])", "without a dollar sign: \"a.b\""),
        (
            "db.orders.aggregate([{ $lookup: { from: 'c', localField: '$buyer', foreignField: 'n', as: 'b' } }])",
            "localField takes a field's name without a dollar sign: \"buyer\""
        ),
        ("db.orders.aggregate([{ $group: { _id: $status } }])", "\"$status\""),
        ("db.orders.aggregate([{ $group: { status: '$status' } }])", "into _id"),
        ("db.orders.aggregate([{ $match: {}, $limit: 1 }])", "its own braces"),
        ("db.orders.aggregate([{ $having: {} }])", "after $group"),
        ("db.orders.aggregate([{ $group: { _id: null, n: { $count: 1 } } }])", "{ $sum: 1 }"),
        ("db.orders.find({ $match: { total: 60 } })", "$match is a stage"),
        ("if (total >= 60) db.orders.find()", nil), ("db.orders.find({ a: 1 b: 2 })", nil), ("desc", nil),
        ("update({ from: a b })", nil),
    ]

    @Test("An error keeps its message, and gets a hint only for a known mistake", arguments: errors)
    func error(source: String, words: String?) throws {
        var bench = Bench()
        let result = bench.shell.run(source, on: &bench.sandbox)
        let error = try #require(result.error)
        let explained = error.withHint(for: source)
        #expect(explained.message == error.message)
        #expect(words.map { explained.hint?.contains($0) == true } ?? (explained == error), "\(explained)")
    }

    private static let silentMistakes: [(String, String?)] = [
        ("{ $group: { _id: 'status' } }", "\"$status\""), ("{ $sum: 'total' }", "\"$total\""),
        ("{ a: { gte: 1 } }", "$gte"), ("{ a: { '<': 1 } }", "$lt:"), ("{ $map: { input: [], in: '5%' } }", nil),
        ("{ a: '> 60' }", "$gt:"), ("{ a: 'A%' }", "LIKE"), ("{ a: 1 || 2 }", "$in"),
        ("{ a: { $gt: 1 }, a: { $lt: 9 } }", "a appears twice"), ("{ _id: 'a', b: { _id: 1 }, $sum: '$c' }", nil),
    ]

    @Test(arguments: silentMistakes)
    func silentMistake(source: String, words: String?) {
        let hint = QueryHints(source).silentMistake
        #expect(words.map { hint?.contains($0) == true } ?? (hint == nil))
    }
}
