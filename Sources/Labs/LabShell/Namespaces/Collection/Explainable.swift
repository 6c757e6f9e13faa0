import BSON
import Signatures

extension Machine {
    private static let verbosities = ["queryPlanner", "executionStats", "allPlansExecution"]

    /// The verbosity of explain; true and false are old spellings of the highest and the lowest.
    mutating func verbosity(_ call: Call) throws(Interruption) -> String {
        switch call[0] {
        case .undefined, .null, .bool(false): return "queryPlanner"
        case .bool(true): return "allPlansExecution"
        case let value:
            let given = try text(of: value, at: call.span)
            guard !Self.verbosities.contains(given) else { return given }
            throw .error(
                ShellError(
                    "MongoshInvalidInputError",
                    "verbosity can only be one of \(Self.verbosities.joined(separator: ", ")). Received \(given).",
                    at: call.span))
        }
    }

    /// Whether a value is the result of explain.
    func isPlan(_ value: Value) -> Bool {
        guard let reference = value.reference else { return false }
        return ["queryPlanner", "splitPipeline"].contains { field in
            if case .lazyDocument(let lazy) = state.heap[reference] { return lazy.document[field] != nil }
            return state.heap[reference].readField(field) != nil
        }
    }

    mutating func explain(_ command: BSONDocument, _ call: Call) throws(Interruption) -> Value {
        guard case .object(let reference) = call.receiver,
            case .explainable(_, _, let verbosity, _) = state.heap[reference]
        else { return .undefined }
        return try explained(command, verbosity, receiverCollection(call), call)
    }
}

private let explainableMethods: [Method] = [
    Method(
        "find",
        [
            .document("filter").optional, .document("projection").optional,
            .options(CollectionOptions.find).optional,
        ], .reads, "Explains a find."
    ) { machine, call in try machine.explain(try machine.findCommand(call), call)
    },
    Method(
        "aggregate", [.array("pipeline"), .options(CollectionOptions.aggregate).optional], .reads,
        "Explains a pipeline."
    ) { machine, call in
        var command: BSONDocument = [
            "aggregate": .string(machine.receiverCollection(call).name),
            "pipeline": try machine.bson(of: call[0], at: call.span), "cursor": [:],
        ]
        let options = try machine.options(call[1], at: call.span)
        machine.add(["allowDiskUse", "collation", "hint", "let"], of: options, to: &command)
        return try machine.explain(command, call)
    },
    Method(
        "count", [.document("filter").optional, .options(CollectionOptions.count).optional], .reads,
        "Explains a count."
    ) { machine, call in
        var command: BSONDocument = [
            "count": .string(machine.receiverCollection(call).name),
            "query": .document(try machine.bsonDocument(call[0], at: call.span)),
        ]
        let options = try machine.options(call[1], at: call.span)
        machine.add(["limit", "skip", "hint", "collation"], of: options, to: &command)
        return try machine.explain(command, call)
    },
    Method(
        "distinct",
        [.string("field"), .document("filter").optional, .options(CollectionOptions.distinct).optional], .reads,
        "Explains a distinct."
    ) { machine, call in
        var command: BSONDocument = [
            "distinct": .string(machine.receiverCollection(call).name), "key": .string(machine.string(call[0])),
            "query": .document(try machine.bsonDocument(call[1], at: call.span)),
        ]
        machine.add(["hint", "collation"], of: try machine.options(call[2], at: call.span), to: &command)
        return try machine.explain(command, call)
    },
    Method(
        "update", [.document("filter"), .of(.documentOrArray, "update"), .options(update).optional], .reads,
        "Explains an update."
    ) { machine, call in
        let filter = try machine.bsonDocument(call[0], at: call.span)
        let change = try machine.bson(of: call[1], at: call.span)
        let options = try machine.options(call[2], at: call.span)
        let statement = Machine.update(of: filter, change, options, multi: options["multi"]?.truthy == true)
        return try machine.explain(
            ["update": .string(machine.receiverCollection(call).name), "updates": .array([.document(statement)])],
            call)
    },
    Method("remove", [.document("filter"), .options(remove).optional], .reads, "Explains a delete.") { machine, call in
        let filter = try machine.bsonDocument(call[0], at: call.span)
        let options = try machine.options(call[1], at: call.span)
        let statement = Machine.deletion(of: filter, options, limit: options["justOne"]?.truthy == true ? 1 : 0)
        return try machine.explain(
            ["delete": .string(machine.receiverCollection(call).name), "deletes": .array([.document(statement)])],
            call)
    },
]

private let explainableSettings: [Method] = [
    Method("getCollection", [], .reads, "The collection.", result: "collection") { machine, call in
        try machine.collection(named: machine.receiverCollection(call))
    },
    Method("getVerbosity", [], .computes, "The level of detail.") { machine, call in
        guard let reference = call.receiver.reference,
            case .explainable(_, _, let verbosity, _) = machine.state.heap[reference]
        else { return .undefined }
        return .string(verbosity)
    },
    Method("setVerbosity", [.any("verbosity")], .computes, "Changes the level of detail.") { machine, call in
        guard let reference = call.receiver.reference else { return .undefined }
        let collection = machine.receiverCollection(call)
        let verbosity = try machine.verbosity(call)
        machine.state.heap[reference] = .explainable(
            database: collection.database, name: collection.name, verbosity: verbosity, machine.connection)
        return .undefined
    },
]

let explainableTable = MemberTable(
    "explainable", "The result of `collection.explain()`",
    (explainableMethods + explainedModifications + explainableSettings).map(\.checkingOptions))

private let update =
    CollectionOptions.updateOne + [
        MethodOption("multi", .flag, "Whether to update all matches.", default: "false")
    ]

private let remove =
    CollectionOptions.delete + [
        MethodOption("justOne", .flag, "Whether to delete only the first match.", default: "false")
    ]
