import LabEngine
import SQLDatabase

/// A terminal locks its attempt. Servers take no lock: they only check that no terminal has one, and rely on
/// `append` to refuse a line if another server has appended one first.
extension DataStore {
    /// Finds or begins the attempt of `header` and locks it for this run; the lock is nil for a store in memory.
    ///
    /// Another process may delete the learner between the two steps. It does not delete a locked attempt, so one that
    /// still exists after it was locked is safe.
    func lockedAttempt(
        _ header: JournalHeader, texts: LogicTexts, clock: Int64, addsLearner: Bool = true, scope: AttemptScope? = nil
    ) throws(StoreError) -> (SavedAttempt, (any StoreLock)?) {
        while true {
            let saved = try begin(header, texts: texts, clock: clock, addsLearner: addsLearner, scope: scope)
            let lock = try lock(saved)
            if try attempt(like: header) == saved { return (saved, lock) }
        }
    }

    /// Locks an attempt until the lock is released; nil for a store in memory.
    package func lock(_ attempt: SavedAttempt) throws(StoreError) -> (any StoreLock)? {
        try backend.lock(attempt)
    }

    /// `StoreError.attemptTaken` if a terminal has the attempt locked.
    func lockConflict(on attempt: SavedAttempt, _ db: Database) throws -> StoreError? {
        try backend.holder(of: attempt, db).map { .attemptTaken(lab: attempt.header.lab, holder: $0) }
    }

    /// An extra column for a query of `attempt`, which saves `lockConflict` a round trip.
    var unlockedColumn: String { "\(backend.isUnlocked) AS is_unlocked" }

    /// The same for an attempt whose `row` has `unlockedColumn`.
    func lockConflict(on attempt: SavedAttempt, _ row: Row, _ db: Database) throws -> StoreError? {
        try row.decode(Bool.self, forColumn: "is_unlocked") ? nil : lockConflict(on: attempt, db)
    }
}
