import BSON
import Foundation
import SimKernel
import Testing

@testable import QueryLanguage

/// Answers of a MongoDB 8.0.23, a line of Extended JSON each.
///
/// A line has an `expression`, `find`, `update` or `pipeline`, and what it `gives`: a value, `missing: true`, or the code
/// that it `fails` with. `on` has the documents, which also apply to the following lines.
@Suite struct ServerAnswersTests {
    private static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Answers")

    @Test(arguments: ["expressions", "finds", "updates", "pipelines", "patterns", "zones"])
    func answersAsTheServerDoes(_ name: String) throws {
        let text = try String(contentsOf: Self.folder.appending(path: name + ".json"), encoding: .utf8)
        var documents: [BSONDocument] = []
        var count = 0
        for line in text.split(separator: "\n") {
            let question = try json(String(line))
            if let given = question["on"]?.array { documents = given.compactMap(\.document) }
            #expect(answer(question, documents) == expected(question), "\(line)")
            count += 1
        }
        #expect(count > 0)
    }

    private func expected(_ question: BSONDocument) -> BSONDocument {
        for key in ["gives", "fails"] where question[key] != nil { return [key: question[key] ?? .null] }
        return ["missing": true]
    }

    private func answer(_ question: BSONDocument, _ documents: [BSONDocument]) -> BSONDocument {
        do throws(CommandError) {
            let value = try value(question, documents)
            return value.map { ["gives": $0] } ?? ["missing": true]
        } catch {
            return ["fails": .int32(error.code)]
        }
    }

    private func value(_ question: BSONDocument, _ documents: [BSONDocument]) throws(CommandError) -> BSONValue? {
        let filter = try Matcher(question["filter"]?.document ?? [:])
        if let expression = question["expression"] {
            return try results([["$replaceWith": ["v": expression]]], documents.isEmpty ? [[:]] : documents).first?["v"]
        }
        if let stages = question["pipeline"]?.array {
            return .array(try results(stages, documents).map(BSONValue.document))
        }
        if let update = question["update"] {
            let filters = question["arrayFilters"]?.array?.compactMap(\.document) ?? []
            let expression = try UpdateExpression(update, arrayFilters: filters)
            guard let document = documents.first else {
                try filter.checkUpsert()
                return .document(try expression.newDocument(for: filter))
            }
            return .document(try expression.apply(to: document, matchedBy: filter))
        }
        var found: [BSONDocument] = []
        for document in documents where try filter.matches(document) { found.append(document) }
        if let order = question["sort"]?.document { found = try SortPattern(order).sorted(found) }
        guard let fields = question["find"]?.document, !fields.isEmpty else {
            return .array(found.map { $0["_id"] ?? .null })
        }
        let projection = try Projection(find: fields)
        var shown: [BSONValue] = []
        for document in found { shown.append(.document(try projection.apply(to: document, matcher: filter))) }
        return .array(shown)
    }

    private func results(_ stages: [BSONValue], _ documents: [BSONDocument]) throws(CommandError) -> [BSONDocument] {
        let environment = PipelineEnvironment(
            constants: .none, budget: StepBudget(), chance: Generator(seed: 1))
        return try Pipeline(stages).results(of: documents, environment)
    }
}
