import BSON
import LabSandbox
import QueryLanguage
import ShardCluster
import ShellSyntax
import Signatures

private let keyOptions: [MethodOption] = [
    MethodOption("keys", .other("an array of shard keys"), "Without it, keys are proposed."),
    MethodOption(
        "queries", .other("an array of filters, pipelines, or queries as cursors or strings"),
        "A value can be \"$$doc.field\". Write an update or a delete as a string."),
    MethodOption("order", .text, "The field that gives the order of arrival."),
    MethodOption("size", .text, "The size of the real collection, such as \"500GB\"."),
    MethodOption(
        "shards", .integer(2...Int64(KeyComparison.maxShards)), "The number of shards to plan for; 4 by default."),
]

let compareKeysMethod: Method = Method(
    "compareKeys", [.string("namespace"), .options(keyOptions).optional], .reads,
    "How shard keys would divide a collection, its inserts and its queries, and which indexes help. It changes nothing.",
    example: "cluster.compareKeys(\"shop.orders\", { keys: [{ _id: 1 }, { _id: \"hashed\" }] })"
) { machine, call in try machine.compareKeys(call) }

extension Machine {
    /// A larger collection is sampled.
    private static let maxComparedDocuments: Int = 50_000

    fileprivate mutating func compareKeys(_ call: Call) throws(Interruption) -> Value {
        let name = try namespace(call[0], at: call.span)
        let given = try optionsWithPipelines(call)
        // This only measures, so a scene must not show it as the learner's query.
        let sandbox = world.simulation
        let requests = sandbox?.shellRequests
        defer { if let requests { sandbox?.shellRequests = requests } }
        let collection = BSONValue.string(name.collection)
        let indexes = try documents([("listIndexes", collection)], on: name.database, name.collection, call.span)
        let count = try command(["count": collection], on: name.database, at: call.span)["n"]?.int64 ?? 0
        var stages: [BSONValue] = [["$sort": ["_id": 1]]]
        if count > Self.maxComparedDocuments {
            stages.insert(["$sample": ["size": .integer(Self.maxComparedDocuments)]], at: 0)
        }
        let sample = try documents(
            [("aggregate", collection), ("pipeline", .array(stages)), ("cursor", [:])], on: name.database,
            name.collection, call.span)
        let keys = given["keys"]?.array?.count ?? 8
        try step(sample.count * (1 + keys) + given.bytes.count * 16 * max(keys, 8), at: call.span)
        do throws(CommandError) {
            var options = try KeyComparison.Options(given)
            options.unique = indexes.filter { $0["unique"]?.truthy == true }.compactMap { $0["key"]?.document?.keys }
            options.collection = name.collection
            options.database = name.database == state.client.database ? nil : name.database
            return value(of: .document(try KeyComparison(of: sample, options).document), plain: true)
        } catch {
            throw .error(ShellError("", error.message, at: call.span))
        }
    }

    /// The options, in which a pipeline stands for each cursor among the queries.
    private mutating func optionsWithPipelines(_ call: Call) throws(Interruption) -> BSONDocument {
        guard let reference = call[1].reference, case .document(var fields) = state.heap[reference],
            let queries = fields["queries"], isArray(queries)
        else { return try options(call[1], at: call.span) }
        var converted = try elements(of: queries, at: call.span)
        for (index, query) in converted.enumerated() {
            guard let reference = query.reference, case .cursor(let cursor) = state.heap[reference] else { continue }
            do { converted[index] = value(of: try WrittenQuery(command: cursor.command).pipeline()) } catch {
                throw .error(ShellError("", error.message, at: call.span))
            }
        }
        fields["queries"] = try array(converted)
        return try options(object(.document(fields)), at: call.span)
    }
}

extension KeyComparison.Options {
    fileprivate init(_ given: BSONDocument) throws(CommandError) {
        self.init()
        for (name, value) in given {
            switch (name, value) {
            case ("keys", .array(let list)) where list.allSatisfy({ $0.document != nil }):
                keys = list.compactMap(\.document)
            case ("queries", .array(let list)):
                for query in list.prefix(KeyComparison.maxCount + 1) {
                    if let text = query.string { try WrittenQuery(text).add(to: &self) } else { queries.append(query) }
                }
            case ("shards", _): try setShards(value.double.flatMap { Int(exactly: $0) })
            case ("order", .string(let field)): order = field
            case ("size", .string(let text)):
                // Checks can read the reply, so its numbers must stay the same between releases.
                try setSize(text, kilobyte: 1_000)
            default:
                throw .badValue(
                    "Invalid option \(name). Give keys and queries as arrays, and order and size as strings.")
            }
        }
    }
}
