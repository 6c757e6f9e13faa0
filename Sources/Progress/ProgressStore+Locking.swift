import LabEngine

extension ProgressStore {
    /// Finds or begins the attempt of `header` and locks it for this run; the lock is nil for a store in memory.
    ///
    /// Another process may forget the learner between the two. It does not delete a locked attempt, so one that still
    /// exists after it was locked is safe.
    func lockedAttempt(
        _ header: JournalHeader, texts: LogicTexts, clock: Int64, addsLearner: Bool = true
    ) throws(ProgressError) -> (SavedAttempt, (any StoreLock)?) {
        let isNew = try attempt(like: header) == nil
        while true {
            let saved = try begin(header, texts: texts, clock: clock, addsLearner: addsLearner)
            let lock = try lock(saved)
            if try attempt(like: header) == saved {
                if isNew { try touchSiblings(of: saved) }
                return (saved, lock)
            }
        }
    }

    /// Locks an attempt until the lock is released; nil for a store in memory.
    package func lock(_ attempt: SavedAttempt) throws(ProgressError) -> (any StoreLock)? {
        try backend.lock(attempt)
    }

    /// Whether no other process has locked an attempt since this one did.
    package func isUntouched(_ attempt: SavedAttempt) -> Bool {
        folder.map { AttemptLock.wasLastHeldHere(attempt, in: $0) } ?? true
    }
}
