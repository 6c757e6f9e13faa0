import LabEngine
package import SQLDatabase

extension DataStore {
    /// Deletes a person with everything that is stored about them.
    ///
    /// - Throws: `StoreError.learnerBusy` if one of their attempts is in use; nothing is deleted then.
    package func delete(person id: PersonID) throws(StoreError) {
        try erase { db in [try Self.existingPerson(id: id, db)] }
    }

    package func forget(learner id: String) throws(StoreError) {
        guard let person = try person(learner: id) else { throw .unknownLearner(id) }
        try delete(person: person.id)
    }

    /// Runs `body`, which deletes personal data, and deletes the people that it returns in the same transaction.
    ///
    /// An SQLite file is then rewritten, which takes time in proportion to its size.
    @discardableResult
    package func erase(_ body: (Database) throws -> [Person]) throws(StoreError) -> [Person] {
        let (people, attempts) = try write { db -> ([Person], [SavedAttempt]) in
            let people = try body(db)
            let attempts = try people.flatMap { try delete($0, db) }
            // A learner's own copy of a lab is stored with its path.
            try Self.deleteUnusedEditions(db)
            try db.execute(sql: "DELETE FROM grade_preview")
            try Self.markSchedulesChanged(db)
            return (people, attempts)
        }
        afterCommit {
            for person in people { removeHistory(of: person.learner) }
            backend.cleanUp(afterDeleting: attempts)
        }
        return people
    }

    /// A run that locks an attempt after this check reads it again, and has to wait for the transaction to do so.
    private func delete(_ person: Person, _ db: Database) throws -> [SavedAttempt] {
        let attempts = try Self.attempts(of: person.learner, db)
        for attempt in attempts {
            if let holder = try backend.holder(of: attempt, db) {
                throw StoreError.learnerBusy(person.name, lab: attempt.header.lab, holder: holder)
            }
        }
        try db.execute(sql: "DELETE FROM learner WHERE person = ?", arguments: [person.id])
        try Setting.replace(learner: person.learner, with: nil, db)
        return attempts
    }
}
