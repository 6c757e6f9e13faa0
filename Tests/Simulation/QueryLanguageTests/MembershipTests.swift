import BSON
import QueryLanguage
import Testing

@Suite struct MembershipTests {
    /// As the server shows it in `parsedQuery`.
    @Test func valuesAreSortedAndDistinct() throws {
        let matcher = try Matcher(["a": ["$in": [3, 1, .double(1), 2, "x", .null]]])
        #expect(matcher.parsedQuery == ["a": ["$in": [.null, 1, 2, 3, "x"]]])
    }

    @Test(arguments: ["{\"a\": 2}", "{\"a\": \"x\"}", "{}", "{\"a\": null}", "{\"a\": [9, 3]}", "{\"a\": 1.0}"])
    func matchesListedValues(_ json: String) throws {
        #expect(try isFound(json))
    }

    @Test(arguments: ["{\"a\": 4}", "{\"a\": [9]}", "{\"a\": {\"b\": 1}}", "{\"a\": \"y\"}"])
    func doesNotMatchOtherValues(_ json: String) throws {
        #expect(try !isFound(json))
    }

    private func isFound(_ json: String) throws -> Bool {
        let matcher = try Matcher(["a": ["$in": [3, 1, 2, "x", .null]]])
        let document = try #require(try ExtendedJSON.parse(json).document)
        return try matcher.matches(document)
    }

    @Test func aPushAddsAtTheEnd() throws {
        let update = try UpdateExpression(["$push": ["a": ["$each": [7, ["b": 1]]]]])
        let longer = try update.apply(to: ["_id": 1, "a": .array((0..<10).map { .integer($0) }), "z": true])
        #expect(longer == ["_id": 1, "a": .array((0..<10).map { .integer($0) } + [7, ["b": 1]]), "z": true])
        #expect(try update.apply(to: ["_id": 1]) == ["_id": 1, "a": [7, ["b": 1]]])
    }
}
