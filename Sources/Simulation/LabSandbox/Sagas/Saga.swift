package import BSON

/// A saga: steps with compensations, and its progress, which is logged as a document of `saga.log`.
///
/// Each step is one command with its own session and `txnNumber`, logged before it is sent. So a step can be retried
/// safely when the orchestrator does not know whether it was executed.
package struct Saga: Sendable, Hashable {
    package enum State: String, Sendable {
        case running, compensating, completed, compensated
        /// A compensation failed. It can be tried again.
        case stuck
        /// The first step failed, so there was nothing to undo.
        case failed
        /// A step failed, and an earlier one stays in effect because it has no compensation.
        case uncompensated
    }

    package struct Step: Sendable, Hashable {
        package enum State: String, Sendable {
            case pending, done, failed, compensated
        }

        package let name: String
        package let database: String
        package let action: BSONDocument
        package let compensation: BSONDocument?
        package var state = State.pending
        package var error: String?

        package init(name: String, database: String, action: BSONDocument, compensation: BSONDocument?) {
            self.name = name
            self.database = database
            self.action = action
            self.compensation = compensation
        }
    }

    package let id: BSONValue
    package var state = State.running
    package let lsid: BSONDocument
    package var steps: [Step]

    package var document: BSONDocument {
        [
            "_id": id, "state": .string(state.rawValue), "lsid": .document(lsid),
            "steps": .array(steps.map { .document($0.document) }),
        ]
    }

    package init(id: BSONValue, lsid: BSONDocument, steps: [Step]) {
        self.id = id
        self.lsid = lsid
        self.steps = steps
    }

    /// Restores a saga from its log document; nil for a document that is not a saga.
    package init?(_ log: BSONDocument) {
        guard let id = log["_id"], let state = log["state"]?.string.flatMap(State.init(rawValue:)),
            let lsid = log["lsid"]?.document
        else { return nil }
        self.id = id
        self.state = state
        self.lsid = lsid
        steps = (log["steps"]?.array ?? []).compactMap { $0.document.flatMap(Step.init(logged:)) }
    }

    package var isOver: Bool { state != .running && state != .compensating && state != .stuck }

    /// How a saga with a failed step ends, once all of its compensations have run.
    package var stateAfterFailure: State {
        if steps.contains(where: { $0.state == .done }) { return .uncompensated }
        return steps.contains { $0.state == .compensated } ? .compensated : .failed
    }
}

extension Saga.Step {
    var document: BSONDocument {
        var document: BSONDocument = [
            "name": .string(name), "database": .string(database), "state": .string(state.rawValue),
            "action": .document(action),
        ]
        if let compensation { document.append("compensation", .document(compensation)) }
        if let error { document.append("error", .string(error)) }
        return document
    }

    init?(logged: BSONDocument) {
        guard let name = logged["name"]?.string, let action = logged["action"]?.document else { return nil }
        self.init(
            name: name, database: logged["database"]?.string ?? "", action: action,
            compensation: logged["compensation"]?.document)
        state = logged["state"]?.string.flatMap(State.init(rawValue:)) ?? .pending
        error = logged["error"]?.string
    }
}
