package import GRDB

@testable package import Storage

extension DataStore {
    /// Nil for PostgreSQL.
    package var sqlite: DatabaseQueue? { (backend as? SQLiteBackend)?.database }

    package func forget(learner id: String) throws(StoreError) {
        guard let person = try person(learner: id) else { throw .unknownLearner(id) }
        try delete(person: person.id)
    }
}
