package import LabEngine
import SQLDatabase

extension DataStore {
    /// The inputs after the first `count`, of which `known` is the last; nil if that work is no longer stored.
    package func lines(
        of scratch: Scratch, token: String, after count: Int, known: JournalLine?
    ) throws(StoreError) -> [JournalLine]? {
        try read { db in
            guard let row = try Self.row(of: scratch, db), try row.decode(forColumn: "token") == token else {
                return nil
            }
            let id: Int64 = try row.decode(forColumn: "id")
            let query = "SELECT json FROM scratch_line WHERE scratch = ? AND n >= ? ORDER BY n"
            return try String.fetchAll(db, sql: query, arguments: [id, count])
                .map { try JSONLine.decode(JournalLine.self, from: $0) }.following(count == 0 ? nil : known)
        }
    }

    /// Applies changes in one transaction; returns the error, if any, for each change.
    package func apply(_ changes: [(Scratch, Scratch.Change)], clock: Int64) throws(StoreError) -> [StoreError?] {
        let addsLearner: Bool = changes.contains { if case .start(_, _, _, true) = $0.1 { true } else { false } }
        return try write(addsLearner ? .exclusive : .concurrent, savesInput: true) { db in
            try Self.lockLearners(changes.map(\.0.learner), db)
            return try changes.map { scratch, change -> StoreError? in
                switch change {
                case .start(let token, let origin, let firstLine, let addsLearner):
                    if addsLearner { try Self.addedPerson(learner: scratch.learner, clock: clock, db) }
                    return try Self.start(scratch, token: token, origin: origin, clock: clock, db)
                        ?? firstLine.flatMap { try Self.append($0, at: 1, to: scratch, token: token, clock: clock, db) }
                case .append(let line, let index, let token):
                    return try Self.append(line, at: index, to: scratch, token: token, clock: clock, db)
                case .remove(let token):
                    try Self.remove(scratch, token: token, db)
                    return nil
                }
            }
        }
    }

    /// Deletes scratch work and the other rows that are only kept for a while.
    package func deleteExpiredScratch(clock: Int64) throws(StoreError) {
        try write { db in
            try db.execute(
                sql: """
                    DELETE FROM scratch WHERE used < ?;
                    DELETE FROM grade_preview WHERE expires < \(db.dialect.now);
                    DELETE FROM rate_limit WHERE expires_ms < \(db.dialect.now) * 1000;
                    DELETE FROM running_input WHERE expires < \(db.dialect.now);
                    DELETE FROM stop_signal WHERE expires < \(db.dialect.now)
                    """,
                arguments: [clock - Int64(Scratch.lifetimeHours) * 3_600])
        }
    }

    /// Transactions that lock learners in the same order cannot deadlock.
    static func lockLearners(_ learners: [String], _ db: Database) throws {
        for learner in Set(learners).sorted() where db.dialect == .postgres {
            try db.execute(sql: "SELECT 1 FROM learner WHERE id = ? \(db.dialect.forUpdate)", arguments: [learner])
        }
    }

    private static func start(
        _ scratch: Scratch, token: String, origin: String, clock: Int64, _ db: Database
    ) throws -> StoreError? {
        guard try person(learner: scratch.learner, db) != nil else { return .unknownLearner(scratch.learner) }
        if let row = try row(of: scratch, db), try row.decode(forColumn: "origin") == origin {
            return .changedElsewhere(lab: scratch.lab)
        }
        try remove(scratch, token: nil, db)
        try db.execute(
            sql: """
                DELETE FROM scratch WHERE learner = :learner AND id NOT IN
                    (SELECT id FROM scratch WHERE learner = :learner ORDER BY used DESC, id DESC LIMIT :kept)
                """,
            arguments: ["learner": scratch.learner, "kept": Scratch.maxPerLearner - 1])
        try db.execute(
            sql: "INSERT INTO scratch (learner, name, token, origin, length, used) VALUES (?, ?, ?, ?, 0, ?)",
            arguments: [scratch.learner, scratch.name, token, origin, clock])
        return nil
    }

    private static func append(
        _ line: JournalLine, at index: Int, to scratch: Scratch, token: String, clock: Int64, _ db: Database
    ) throws -> StoreError? {
        let json: String = try JSONLine.encode(line)
        if let refusal = try Quota.refusal(ofScratchLine: json, by: scratch.learner, db) { return refusal }
        let id = try Int64.fetchOne(
            db,
            sql: """
                UPDATE scratch SET length = length + 1, line_bytes = line_bytes + ?, used = ?
                WHERE learner = ? AND name = ? AND token = ? AND length = ? RETURNING id
                """,
            arguments: [json.utf8.count, clock, scratch.learner, scratch.name, token, index - 1])
        guard let id else { return .changedElsewhere(lab: scratch.lab) }
        try db.execute(
            sql: "INSERT INTO scratch_line (scratch, n, json) VALUES (?, ?, ?)",
            arguments: [id, index, json])
        return nil
    }

    private static func remove(_ scratch: Scratch, token: String?, _ db: Database) throws {
        try db.execute(
            sql: "DELETE FROM scratch WHERE learner = ? AND name = ? AND token = COALESCE(?, token)",
            arguments: [scratch.learner, scratch.name, token])
    }

    private static func row(of scratch: Scratch, _ db: Database) throws -> Row? {
        try Row.fetchOne(
            db, sql: "SELECT * FROM scratch WHERE learner = ? AND name = ?",
            arguments: [scratch.learner, scratch.name])
    }
}
