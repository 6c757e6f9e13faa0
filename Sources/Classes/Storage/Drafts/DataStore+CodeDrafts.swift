import LabEngine
import LabShell
import SQLDatabase

extension DataStore {
    package func codeDrafts(ofAttempt id: Int64) throws(StoreError) -> [CodeDraft] {
        try read { db in
            try Row.fetchAll(db, sql: "SELECT * FROM code_draft WHERE attempt = ? ORDER BY exercise", arguments: [id])
                .map { row in
                    try CodeDraft(
                        attempt: id, step: row.decode(forColumn: "step"), exercise: row.decode(forColumn: "exercise"),
                        inputs: row.decode(forColumn: "inputs"), clock: row.decode(forColumn: "clock"),
                        text: row.decode(forColumn: "text"))
                }
        }
    }

    /// Stores drafts in one transaction. Returns `StoreError.changedElsewhere` for one whose page is behind another.
    package func save(_ drafts: [CodeDraft]) throws(StoreError) -> [StoreError?] {
        let statement = """
            INSERT INTO code_draft (attempt, exercise, step, inputs, clock, text) VALUES (?1, ?2, ?3, ?4, ?5, ?6)
            ON CONFLICT (attempt, exercise) DO UPDATE SET step = ?3, inputs = ?4, clock = ?5, text = ?6,
                is_tried = FALSE
            WHERE code_draft.inputs <= ?4
            """
        return try write(.concurrent, savesInput: true) { db in
            try Self.lockAttempts(drafts.map(\.attempt), db)
            return try drafts.map { draft in
                try db.execute(
                    sql: statement,
                    arguments: [draft.attempt, draft.exercise, draft.step, draft.inputs, draft.clock, draft.text])
                return db.changesCount == 1 ? nil : .changedElsewhere(lab: "this exam")
            }
        }
    }

    /// Call it in the transaction that adds the line to the journal.
    static func removeCodeDrafts(replacedBy pending: PendingLine, _ db: Database) throws {
        let line = pending.line
        guard line.record.refused != true else { return }
        if case .exercise(let number, _) = line.input {
            try db.execute(
                sql: "DELETE FROM code_draft WHERE attempt = ? AND exercise = ? AND inputs < ?",
                arguments: [pending.attempt.id, number, line.n])
        } else if line.input == .next {
            try db.execute(sql: "DELETE FROM code_draft WHERE attempt = ?", arguments: [pending.attempt.id])
        }
    }

    /// The drafts stay, because staff may reopen the sitting.
    package func markCodeDraftsTried(ofAttempt id: Int64) throws(StoreError) {
        try write(.concurrent) { db in
            try db.execute(sql: "UPDATE code_draft SET is_tried = TRUE WHERE attempt = ?", arguments: [id])
        }
    }

    /// Replays an attempt whose time is up, and adds the drafts that run without an error to its journal, with the time
    /// at which they were saved. This runs the learner's code, so call it only where inputs run.
    package func runCodeDrafts(ofAttempt id: Int64) throws {
        let drafts = try codeDrafts(ofAttempt: id)
        guard !drafts.isEmpty, let saved = try read({ try Self.attempt(id: id, $0) }) else { return }
        guard let edition = try texts(logic: saved.header.logic)?.edition else {
            throw AttemptError.logicLost(lab: saved.header.lab)
        }
        let stored = try lines(of: saved)
        let lastInput = stored.filter { !$0.switchesBehaviour }.compactMap(\.clock).max() ?? .min
        var session = try Replay.resumed(edition, header: saved.header, lines: stored, clock: WallTime.now())
        var pending = session.journal.lines.dropFirst(stored.count).map {
            PendingLine($0, after: stored.last, to: saved)
        }
        for draft in drafts.sorted(by: { $0.clock < $1.clock })
        where draft.isUnrun(in: session) && session.runsWithoutError(draft.input) {
            let before = session
            let effects = session.handle(draft.input, clock: max(draft.clock, lastInput))
            guard var line = PendingLine(after: before, in: session, to: saved) else { continue }
            line.outcome = InputOutcome(session: session, effects: effects, verdicts: session.currentVerdicts)
            pending.append(line)
        }
        // An interrupted replay has wrong results.
        guard !StopRequest.current.isRequested else { throw AttemptError.interrupted }
        if let error = try append(pending).compactMap(\.self).first { throw error }
        try write(.concurrent) { db in
            for draft in drafts {
                try db.execute(
                    sql: "UPDATE code_draft SET is_tried = TRUE WHERE attempt = ? AND exercise = ? AND text = ?",
                    arguments: [id, draft.exercise, draft.text])
            }
        }
    }
}
