import BSON
import Testing

@testable import LabEngine

@Suite("Comparing answers with the expected ones")
struct AnswersTests {
    @Test(
        "Text is trimmed and compared case-insensitively",
        arguments: [
            ("M40", "m40", true), ("  main_user ", "main_user", true), ("M 40", "M40", false), ("", "a", false),
        ])
    func texts(text: String, right: String, same: Bool) {
        #expect(Answers.same(text, right) == same)
    }

    @Test(
        "Values: numbers by value, other values as text",
        arguments: [
            ("4", .int32(4), true), ("4.0", .int32(4), true), ("5", .int32(4), false), (" 3e2 ", .int64(300), true),
            ("nan", .double(1), false), ("inf", .double(1), false), ("four", .int32(4), false),
            ("Shard-01", .string("shard-01"), true), ("true", .bool(true), true), ("false", .bool(true), false),
        ] as [(String, BSONValue, Bool)])
    func values(text: String, right: BSONValue, same: Bool) {
        #expect(Answers.matches(text, right) == same)
    }

    @Test(
        "Options are a list of numbers in any format, each counted once; anything else is invalid",
        arguments: [
            ("2", [2]), ("1,3", [1, 3]), ("3 1", [1, 3]), ("2, 2", [2]), ("0", nil), ("5", nil), ("b", nil), ("", nil),
            ("1 b", nil), ("99999999999999999999", nil),
        ] as [(String, [Int]?)])
    func options(text: String, numbers: [Int]?) {
        #expect(Answers.options(text, of: 4) == numbers)
    }

    @Test(
        "Commas are accepted only as thousands separators",
        arguments: [("21,400", "21400"), ("1,234,567.5", "1234567.5"), ("3,5", "3,5"), ("0,125", "0,125")])
    func grouped(typed: String, read: String) { #expect(Answers.ungrouped(typed) == read) }
}
