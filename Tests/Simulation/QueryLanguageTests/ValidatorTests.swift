import BSON
import Foundation
import Testing

@testable import QueryLanguage

/// A validator with documents, and what MongoDB says about them: a block of `Facts/validators.txt`.
struct ValidatorFacts: Sendable, CustomTestStringConvertible {
    let validator: String
    let outcomes: [String]

    var testDescription: String { validator }

    static let all: [ValidatorFacts] = {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Facts/validators.txt")
        let text = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
        return text.components(separatedBy: "\n\n").compactMap { block in
            let lines = block.split(separator: "\n").map(String.init).filter { !$0.hasPrefix("#") }
            return lines.first.map { ValidatorFacts(validator: $0, outcomes: Array(lines.dropFirst())) }
        }
    }()
}

@Suite struct ValidatorTests {
    @Test func fixturesAreLoaded() { #expect(ValidatorFacts.all.count > 60) }

    /// A document is valid or not, and the report says why, as on the server.
    @Test(arguments: ValidatorFacts.all) func explainsAsTheServerDoes(_ facts: ValidatorFacts) throws {
        let filter = try json(facts.validator)
        if let refusal = facts.outcomes.first, refusal.hasPrefix("refused ") {
            let error = #expect(throws: CommandError.self) { try Validator(filter) }
            #expect(error.map { "refused \($0.code) \($0.message)" } == refusal)
            return
        }
        let validator = try Validator(filter)
        for outcome in facts.outcomes {
            let parts = outcome.components(separatedBy: " -> ")
            var document: BSONDocument = ["_id": 0]
            document.append(fieldsOf: try json(parts[0]))
            guard parts[1] != "valid" else {
                #expect(validator.accepts(document), "\(parts[0])")
                continue
            }
            #expect(!validator.accepts(document), "\(parts[0])")
            let details = validator.error(for: document).extra?["errInfo"]?.document?["details"] ?? .null
            let expected = BSONValue.document(try json(parts[1]))
            #expect(BSONValue.compare(details, expected) == 0, "\(details) instead of \(parts[1])")
        }
    }

    /// `$jsonSchema` is a filter like any other.
    @Test func findsDocumentsBySchema() throws {
        let matcher = try Matcher(try json(#"{"$jsonSchema": {"properties": {"a": {"bsonType": "string"}}}, "b": 1}"#))
        #expect(try matcher.matches(json(#"{"a": "x", "b": 1}"#)))
        #expect(try !matcher.matches(json(#"{"a": 1, "b": 1}"#)))
    }
}
