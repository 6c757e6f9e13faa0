import BSON
import LabSandbox
import ShardCluster
import Signatures

/// The orchestrator: runs the steps in order, and their compensations in reverse order when one fails.
extension Machine {
    /// - Parameter crash: the step after which the orchestrator dies, before it has logged the step as done.
    mutating func run(_ saga: Saga, crash: String?, _ call: Call) throws(Interruption) -> Value {
        var saga = saga
        if saga.state == .running { try runSteps(&saga, crash: crash, call) }
        if saga.state == .compensating || saga.state == .stuck { try compensateSteps(&saga, crash: crash, call) }
        return value(of: .document(saga.document))
    }

    private mutating func runSteps(_ saga: inout Saga, crash: String?, _ call: Call) throws(Interruption) {
        for index in saga.steps.indices where saga.steps[index].state == .pending {
            let failure = perform(saga.steps[index].action, of: saga, number: Int64(2 * index + 1), step: index)
            try crashIfRequested(crash, saga, index, call)
            saga.steps[index].state = failure == nil ? .done : .failed
            saga.steps[index].error = failure
            if failure != nil { saga.state = .compensating }
            try log(saga, call)
            if failure != nil { return }
        }
        saga.state = .completed
        try log(saga, call)
    }

    private mutating func compensateSteps(_ saga: inout Saga, crash: String?, _ call: Call) throws(Interruption) {
        for index in saga.steps.indices.reversed() where saga.steps[index].state == .done {
            guard let compensation = saga.steps[index].compensation else { continue }
            let failure = perform(compensation, of: saga, number: Int64(2 * index + 2), step: index)
            try crashIfRequested(crash, saga, index, call)
            saga.steps[index].state = failure == nil ? .compensated : .done
            saga.steps[index].error = failure
            saga.state = failure == nil ? .compensating : .stuck
            try log(saga, call)
            if failure != nil { return }
        }
        saga.state = saga.stateAfterFailure
        try log(saga, call)
    }

    /// Sends a step's command and returns why it failed; nil if it succeeded.
    private mutating func perform(_ given: BSONDocument, of saga: Saga, number: Int64, step: Int) -> String? {
        var command = given
        let definition = CommandTable.definition(of: command)
        let isWrite = definition?.traits.contains(.changesDocuments) == true
        if isWrite {
            command.append("lsid", .document(Self.session(of: saga, step)))
            command.append("txnNumber", .int64(number))
        }
        let reply = send(command, on: saga.steps[step].database)
        guard reply["ok"]?.truthy == true else { return reply["errmsg"]?.string ?? "the command failed" }
        if let error = reply["writeErrors"]?.array?.first?.document { return error["errmsg"]?.string ?? "write error" }
        let isEmpty = reply["n"]?.int64 == 0 || (definition?.name == "findAndModify" && reply["value"]?.isNull == true)
        return isWrite && isEmpty ? "no document matched" : nil
    }

    /// Each step has its own session: within one, a higher `txnNumber` would make earlier ones too old to retry.
    private static func session(of saga: Saga, _ step: Int) -> BSONDocument {
        guard case .binary(var id)? = saga.lsid["id"], id.bytes.count == 16 else { return saga.lsid }
        id.bytes[15] = UInt8(truncatingIfNeeded: step)
        id.bytes[14] = UInt8(truncatingIfNeeded: step >> 8)
        return ["id": .binary(id)]
    }

    private func crashIfRequested(_ crash: String?, _ saga: Saga, _ index: Int, _ call: Call) throws(Interruption) {
        guard let crash, saga.steps[index].name == crash else { return }
        throw .error(
            ShellError(
                "SagaCrash", "The orchestrator died after step \(crash), before logging it.", at: call.span,
                remedy: "saga.resume(id) continues from the log."))
    }

    mutating func log(_ saga: Saga, _ call: Call) throws(Interruption) {
        let statement: BSONDocument = [
            "q": ["_id": saga.id], "u": .document(saga.document), "upsert": true,
        ]
        let reply = try command(["update": "log", "updates": [.document(statement)]], on: "saga", at: call.span)
        try checkWrites(reply, at: call.span)
    }

    /// A saga from the log.
    mutating func loggedSaga(_ id: BSONValue, _ call: Call) throws(Interruption) -> Saga? {
        try documents(
            [("find", "log"), ("filter", ["_id": id]), ("limit", 1)], on: "saga", "log", call.span
        ).first.flatMap(Saga.init)
    }

    mutating func newSaga(_ given: BSONDocument, _ call: Call) throws(Interruption) -> Saga {
        for key in given.keys where !["_id", "steps", "crashAfter"].contains(key) {
            throw sagaError("A saga has no \(key).", "Valid fields: _id, steps, crashAfter.", call)
        }
        guard let id = given["_id"] else {
            throw sagaError("A saga needs an _id.", "For example: { _id: \"order-1\" }.", call)
        }
        guard let values = given["steps"]?.array, !values.isEmpty, values.count <= 100 else {
            throw sagaError(
                "A saga needs from 1 to 100 steps.", "For example: { steps: [{ name, action, compensation }] }.", call)
        }
        var steps: [Saga.Step] = []
        for value in values { steps.append(try newStep(value, after: steps, call)) }
        return Saga(id: id, lsid: newSession(.independent).lsid, steps: steps)
    }

    private mutating func newStep(
        _ value: BSONValue, after earlier: [Saga.Step], _ call: Call
    ) throws(Interruption) -> Saga.Step {
        guard let given = value.document, let name = given["name"]?.string, let action = given["action"]?.document,
            !action.isEmpty
        else {
            throw sagaError(
                "A step needs a name and an action.", "For example: { name: \"pay\", action: { update: ... } }.", call)
        }
        for key in given.keys where !["name", "database", "action", "compensation"].contains(key) {
            throw sagaError("A step has no \(key).", "Valid fields: name, database, action, compensation.", call)
        }
        guard !earlier.contains(where: { $0.name == name }) else {
            throw sagaError("Two steps are named \(name).", "Give each step a unique name.", call)
        }
        if let other = given["compensation"], other.document?.isEmpty ?? true {
            throw sagaError("The compensation of \(name) is not a command.", "For example: { update: ... }.", call)
        }
        return Saga.Step(
            name: name, database: given["database"]?.string ?? state.client.database, action: action,
            compensation: given["compensation"]?.document)
    }

    fileprivate func sagaError(_ message: String, _ remedy: String, _ call: Call) -> Interruption {
        .error(ShellError("SagaError", message, at: call.span, remedy: remedy))
    }
}

let sagaTable = namespace(
    "saga", "A saga's orchestrator: steps that are compensated when a later one fails",
    [
        Method(
            "run", [.document("saga")], .writes,
            "Runs commands as steps. If one fails, runs the compensations of the earlier ones in reverse order.",
            example:
                "saga.run({ _id: \"order-1\", steps: [{ name: \"take\", action: { update: \"accounts\", updates: [{ q: { _id: 1, v: { $gte: 5 } }, u: { $inc: { v: -5 } } }] }, compensation: { update: \"accounts\", updates: [{ q: { _id: 1 }, u: { $inc: { v: 5 } } }] } }] })"
        ) { machine, call in
            let given = try machine.bsonDocument(call[0], at: call.span)
            let saga = try machine.newSaga(given, call)
            guard try machine.loggedSaga(saga.id, call) == nil else {
                throw machine.sagaError(
                    "A saga with this _id already exists.",
                    "Continue it with saga.resume(id), or use another _id.",
                    call)
            }
            try machine.log(saga, call)
            return try machine.run(saga, crash: given["crashAfter"]?.string, call)
        },
        Method(
            "resume", [.any("id")], .writes, "Continues a saga from its log.",
            example: "saga.resume(\"order-1\")"
        ) { machine, call in
            let id = try machine.bson(of: call[0], at: call.span)
            guard let saga = try machine.loggedSaga(id, call) else {
                throw machine.sagaError("No saga with this _id exists.", "saga.log() lists all sagas.", call)
            }
            guard !saga.isOver else {
                throw machine.sagaError("This saga is \(saga.state.rawValue).", "There is nothing left to do.", call)
            }
            return try machine.run(saga, crash: nil, call)
        },
        Method("log", [], .reads, "The log's documents.", example: "saga.log()") { machine, call in
            let found = try machine.documents([("find", "log"), ("sort", ["_id": 1])], on: "saga", "log", call.span)
            return try machine.array(found.map { machine.value(of: .document($0)) })
        },
    ])
