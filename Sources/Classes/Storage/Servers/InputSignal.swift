import SQLDatabase

/// A submitted form whose inputs a server has been running for a while.
package struct RunningInput: Sendable, Hashable {
    package let token: String
    /// The version of the page that sent the form.
    package let version: Int
    /// How many inputs the form has.
    package let inputs: Int
    /// The text of the form's last input.
    package let text: String

    package init(token: String, version: Int, inputs: Int, text: String) {
        (self.token, self.version, self.inputs, self.text) = (token, version, inputs, text)
    }
}

/// A press of Stop. It applies to the inputs that started while the store had another token, or none.
package struct StopSignal: Sendable, Hashable {
    package let token: String
    /// Inputs from newer pages keep running.
    package let version: Int

    package init(token: String, version: Int) {
        (self.token, self.version) = (token, version)
    }
}

/// What servers tell each other about the inputs of a learner's work. They read it in `WorkHead`.
package enum InputSignal: Sendable {
    case running(RunningInput)
    case finished(token: String)
    case stop(StopSignal)

    /// How long the store keeps signals. Tests extend them, so that a busy machine cannot miss one.
    package struct Lifetimes: Sendable {
        /// An input expires after this time unless its server announces it again.
        package var runningSeconds = 10
        package var stopSeconds = 60
    }
}

extension DataStore {
    /// Signals for a learner who is not stored are dropped.
    package func send(_ signals: [(Scratch, InputSignal)]) throws(StoreError) {
        try write(.concurrent) { db in
            try Self.lockLearners(signals.map(\.0.learner), db)
            for (work, signal) in signals { try send(signal, for: work, db) }
        }
    }

    private func send(_ signal: InputSignal, for work: Scratch, _ db: Database) throws {
        switch signal {
        case .running(let input):
            try db.execute(
                sql: """
                    DELETE FROM running_input WHERE learner = ?1 AND name = ?2;
                    INSERT INTO running_input (learner, name, token, version, inputs, text, expires)
                    SELECT id, ?2, ?3, ?4, ?5, ?6, \(db.dialect.now) + \(signalLifetimes.runningSeconds)
                    FROM learner WHERE id = ?1
                    """,
                // PostgreSQL cannot store a NUL in text.
                arguments: [
                    work.learner, work.name, input.token, input.version, input.inputs, input.text.filter { $0 != "\0" },
                ])
        case .finished(let token):
            try db.execute(
                sql: "DELETE FROM running_input WHERE learner = ? AND name = ? AND token = ?",
                arguments: [work.learner, work.name, token])
        case .stop(let stop):
            try db.execute(
                sql: """
                    DELETE FROM stop_signal WHERE learner = ?1 AND (name = ?2 OR expires < \(db.dialect.now));
                    INSERT INTO stop_signal (learner, name, token, version, expires)
                    SELECT id, ?2, ?3, ?4, \(db.dialect.now) + \(signalLifetimes.stopSeconds)
                    FROM learner WHERE id = ?1
                    """,
                arguments: [work.learner, work.name, stop.token, stop.version])
        }
    }
}
