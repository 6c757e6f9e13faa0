import LabEngine
package import SQLDatabase

extension DataStore {
    /// Deletes a person with everything that is stored about them.
    ///
    /// - Throws: `StoreError.learnerBusy` if one of their attempts is in use; nothing is deleted then.
    package func delete(person id: PersonID) throws(StoreError) {
        try erase { db in [try Self.existingPerson(id: id, db)] }
    }

    /// Runs `body`, which deletes personal data, and deletes the people that it returns in the same transaction.
    ///
    /// An SQLite file is then rewritten, which takes time in proportion to its size.
    ///
    /// - Parameter nextBatch: Returns a few people to delete beforehand in a transaction of their own, until none are
    ///   left. They stay deleted if a later transaction fails.
    @discardableResult
    package func erase(
        after nextBatch: ((Database) throws -> [Person])? = nil, _ body: (Database) throws -> [Person]
    ) throws(StoreError) -> [Person] {
        var (people, attempts, hasErased): ([Person], [SavedAttempt], Bool) = ([], [], false)
        defer {
            afterCommit { [people, attempts, hasErased] in
                for person in people {
                    removeHistory(of: person.learner)
                    removeSample(of: person.learner)
                }
                if hasErased { backend.cleanUp(afterDeleting: attempts) }
            }
        }
        var isLast = false
        while !isLast {
            if hasErased { yieldToWriters() }
            let deleted = try write { db -> (people: [Person], attempts: [SavedAttempt]) in
                let batch: [Person] = try nextBatch?(db) ?? []
                isLast = batch.isEmpty
                let people: [Person] = isLast ? try body(db) : batch
                let attempts: [SavedAttempt] = try people.flatMap { try delete($0, db) }
                guard isLast else { return (people, attempts) }
                // A learner's own copy of a lab is stored with its path.
                try Self.deleteUnusedEditions(db)
                try db.execute(sql: "DELETE FROM grade_preview")
                try Self.markSchedulesChanged(db)
                return (people, attempts)
            }
            people += deleted.people
            attempts += deleted.attempts
            hasErased = true
        }
        return people
    }

    /// - Throws: `StoreError.learnerBusy` if one of the person's attempts is in use.
    package func requireIdle(_ person: Person) throws(StoreError) {
        _ = try read { try idleAttempts(of: person, $0) }
    }

    /// A run that locks an attempt after this check reads it again, and has to wait for the transaction to do so.
    private func delete(_ person: Person, _ db: Database) throws -> [SavedAttempt] {
        let attempts = try idleAttempts(of: person, db)
        try db.execute(sql: "DELETE FROM learner WHERE person = ?", arguments: [person.id])
        try Setting.replace(learner: person.learner, with: nil, db)
        return attempts
    }

    private func idleAttempts(of person: Person, _ db: Database) throws -> [SavedAttempt] {
        let attempts = try Self.attempts(of: person.learner, db)
        for attempt in attempts {
            if let holder = try backend.holder(of: attempt, db) {
                throw StoreError.learnerBusy(person.name, lab: attempt.header.lab, holder: holder)
            }
        }
        return attempts
    }
}
