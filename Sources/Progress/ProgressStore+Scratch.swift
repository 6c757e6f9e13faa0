package import LabEngine
import SQLCore

/// Work that is not graded and is kept only for a while: a demonstration, a free sandbox, or a copy of a sandbox.
package struct Scratch: Sendable, Hashable {
    package enum Change: Sendable {
        /// Replaces any earlier inputs. `origin` identifies the state that the first input applies to.
        case start(origin: String, addsLearner: Bool)
        /// `index` counts from 1.
        case append(JournalLine, index: Int)
        case remove
    }

    /// Scratch work is deleted this long after its last input.
    package static let lifetimeHours = 24
    package static let maxPerLearner = 40

    let learner: String
    let lab: String
    let name: String

    /// `variant` distinguishes a learner's scratch work on the same lab.
    package init(learner: String, lab: String, variant: String) {
        self.learner = learner
        self.lab = lab
        name = "\(lab) \(variant)"
    }
}

extension ProgressStore {
    /// The stored inputs; nil if there is no such work, or if it started from another state.
    package func lines(of scratch: Scratch, origin: String) throws(ProgressError) -> [JournalLine]? {
        try read { db in
            guard let row = try Self.row(of: scratch, db), try row.decode(forColumn: "origin") == origin else {
                return nil
            }
            return try Self.scratchLines(id: row.decode(forColumn: "id"), db)
        }
    }

    /// The number of stored inputs; nil if there is no such work.
    package func length(of scratch: Scratch) throws(ProgressError) -> Int? {
        try read { db in try Self.row(of: scratch, db)?.decode(Int.self, forColumn: "length") }
    }

    /// Applies changes in one transaction; returns the error, if any, for each change.
    package func apply(_ changes: [(Scratch, Scratch.Change)], clock: Int64) throws(ProgressError) -> [ProgressError?] {
        try write(.exclusive, savesInput: true) { db in
            let expiry = clock - Int64(Scratch.lifetimeHours) * 3_600
            try db.execute(sql: "DELETE FROM scratch WHERE used < ?", arguments: [expiry])
            return try changes.map { scratch, change -> ProgressError? in
                switch change {
                case .start(let origin, let addsLearner):
                    if addsLearner { try Self.addedPerson(learner: scratch.learner, clock: clock, db) }
                    return try Self.start(scratch, origin: origin, clock: clock, db)
                case .append(let line, let index):
                    return try Self.append(line, at: index, to: scratch, clock: clock, db)
                case .remove:
                    try Self.remove(scratch, db)
                    return nil
                }
            }
        }
    }

    private static func start(_ scratch: Scratch, origin: String, clock: Int64, _ db: Database) throws -> ProgressError?
    {
        guard try person(learner: scratch.learner, db) != nil else { return .unknownLearner(scratch.learner) }
        try remove(scratch, db)
        try db.execute(
            sql: """
                DELETE FROM scratch WHERE learner = :learner AND id NOT IN
                    (SELECT id FROM scratch WHERE learner = :learner ORDER BY used DESC, id DESC LIMIT :kept)
                """,
            arguments: ["learner": scratch.learner, "kept": Scratch.maxPerLearner - 1])
        try db.execute(
            sql: "INSERT INTO scratch (learner, name, origin, length, used) VALUES (?, ?, ?, 0, ?)",
            arguments: [scratch.learner, scratch.name, origin, clock])
        return nil
    }

    private static func append(
        _ line: JournalLine, at index: Int, to scratch: Scratch, clock: Int64, _ db: Database
    ) throws -> ProgressError? {
        guard let row = try row(of: scratch, db), try row.decode(forColumn: "length") == index - 1 else {
            return .changedElsewhere(lab: scratch.lab)
        }
        let id: Int64 = try row.decode(forColumn: "id")
        try db.execute(sql: "UPDATE scratch SET length = ?, used = ? WHERE id = ?", arguments: [index, clock, id])
        try db.execute(
            sql: "INSERT INTO scratch_line (scratch, n, json) VALUES (?, ?, ?)",
            arguments: [id, index, try JSONLine.encode(line)])
        return nil
    }

    private static func remove(_ scratch: Scratch, _ db: Database) throws {
        try db.execute(
            sql: "DELETE FROM scratch WHERE learner = ? AND name = ?", arguments: [scratch.learner, scratch.name])
    }

    private static func row(of scratch: Scratch, _ db: Database) throws -> Row? {
        try Row.fetchOne(
            db, sql: "SELECT * FROM scratch WHERE learner = ? AND name = ?",
            arguments: [scratch.learner, scratch.name])
    }

    private static func scratchLines(id: Int64, _ db: Database) throws -> [JournalLine] {
        try String.fetchAll(db, sql: "SELECT json FROM scratch_line WHERE scratch = ? ORDER BY n", arguments: [id])
            .map { try JSONLine.decode(JournalLine.self, from: $0) }
    }
}
