import LabEngine
import LabFormat
import SQLDatabase

extension DataStore {
    /// Reads one row for each attempt of the series, however long the journals are.
    ///
    /// - Parameter attempt: The attempt that the caller has open. Without one, the siblings are the graded attempts,
    ///   whose values a demonstration avoids.
    /// - Throws: `StoreError.attemptTaken` if `attempt` is current and a terminal has it locked.
    package func head(of work: Scratch, attempt: SavedAttempt? = nil, scope: AttemptScope? = nil) throws(StoreError)
        -> WorkHead
    {
        let arguments: StatementArguments = [
            "learner": work.learner, "lab": work.lab, "name": work.name, "copy": work.copy.name, "id": attempt?.id,
            "mode": attempt?.header.mode ?? Mode.lab.rawValue, "practice": attempt?.header.practice ?? false,
            "seed": attempt?.header.seed.description, "class": scope?.classID,
        ]
        return try read { db in
            let rows: [Row] = try Row.fetchAll(db, sql: headQuery(db.dialect, scope), arguments: arguments)
            let head = try WorkHead(rows, attempt: attempt)
            guard let attempt, head.end != nil else { return head }
            for row in rows where try row.decode(Int64?.self, forColumn: "id") == attempt.id {
                if let conflict = try lockConflict(on: attempt, row, db) { throw conflict }
            }
            return head
        }
    }

    private func headQuery(_ dialect: Dialect, _ scope: AttemptScope?) -> String {
        """
        SELECT attempt.id, selected, logic, \(unlockedColumn),
            (SELECT COALESCE(MAX(n), 0) FROM line WHERE line.attempt = attempt.id) AS length,
            (SELECT json FROM line WHERE line.attempt = attempt.id AND attempt.id = :id ORDER BY n DESC LIMIT 1) AS json,
            own.token AS own_token, own.origin AS own_origin, own.length AS own_length,
            (SELECT json FROM scratch_line WHERE scratch = own.id AND n = own.length) AS own_json,
            trial.token AS copy_token, trial.origin AS copy_origin, trial.length AS copy_length,
            (SELECT json FROM scratch_line WHERE scratch = trial.id AND n = trial.length) AS copy_json,
            running.token AS running_token, running.version AS running_version, running.inputs, running.text,
            stop.token AS stop_token, stop.version AS stop_version
        FROM learner
        LEFT JOIN attempt ON attempt.learner = learner.id AND attempt.lab = :lab AND mode = :mode
            AND practice = :practice AND (NOT practice OR seed = :seed) AND \(scope?.condition ?? "TRUE")
        LEFT JOIN scratch AS own ON own.learner = learner.id AND own.name = :name
        LEFT JOIN scratch AS trial ON trial.learner = learner.id AND trial.name = :copy
        LEFT JOIN running_input AS running
            ON running.learner = learner.id AND running.name = :name AND running.expires > \(dialect.now)
        LEFT JOIN stop_signal AS stop ON stop.learner = learner.id AND stop.name = :name
        WHERE learner.id = :learner
        """
    }
}

extension WorkHead {
    fileprivate init(_ rows: [Row], attempt: SavedAttempt?) throws {
        self.init()
        guard let first = rows.first else { return }
        var isSelected = false
        for row in rows {
            guard let id: Int64 = try row.decode(Int64?.self, forColumn: "id") else { continue }
            let length: Int = try row.decode(forColumn: "length")
            if id != attempt?.id {
                siblings.append(Sibling(id: id, isSelected: try row.decode(forColumn: "selected"), length: length))
            } else if try row.decode(String.self, forColumn: "logic") == attempt?.header.logic {
                end = End(length: length, lastLineJSON: try row.decode(forColumn: "json"))
                isSelected = try row.decode(forColumn: "selected")
            }
        }
        siblings.sort { $0.id < $1.id }
        if !isSelected, siblings.contains(where: \.isSelected) { end = nil }
        (own, copy) = (try ScratchWork("own", in: first), try ScratchWork("copy", in: first))
        running = try first.decode(String?.self, forColumn: "running_token").map { token in
            RunningInput(
                token: token, version: try first.decode(forColumn: "running_version"),
                inputs: try first.decode(forColumn: "inputs"), text: try first.decode(forColumn: "text"))
        }
        stop = try first.decode(String?.self, forColumn: "stop_token").map { token in
            StopSignal(token: token, version: try first.decode(forColumn: "stop_version"))
        }
    }
}

extension WorkHead.ScratchWork {
    fileprivate init?(_ prefix: String, in row: Row) throws {
        guard let token: String = try row.decode(String?.self, forColumn: "\(prefix)_token") else { return nil }
        let end = WorkHead.End(
            length: try row.decode(forColumn: "\(prefix)_length"),
            lastLineJSON: try row.decode(forColumn: "\(prefix)_json"))
        self.init(token: token, origin: try row.decode(forColumn: "\(prefix)_origin"), end: end)
    }
}
