import GRDB
import LabEngine

extension ProgressStore {
    /// The stored spelling of a learner's name; nil if there is no such learner. An exact match wins.
    package func storedName(_ name: String) throws(ProgressError) -> String? {
        let ids = try learners().map(\.id)
        let (normalized, key) = (LearnerName.normalized(name), LearnerName.key(name))
        return ids.first { $0 == name } ?? ids.first { $0 == normalized } ?? ids.first { LearnerName.key($0) == key }
    }

    /// The stored spelling, or the name itself for a new learner.
    package func knownName(_ name: String) throws(ProgressError) -> String { try storedName(name) ?? name }

    /// The stored spelling.
    ///
    /// - Throws: `ProgressError.unknownLearner` if there is no such learner.
    package func existing(_ name: String) throws(ProgressError) -> String {
        guard let stored = try storedName(name) else { throw .unknownLearner(name) }
        return stored
    }

    /// The name that the learner gave at a terminal; nil if nobody was asked yet.
    package func rememberedName() throws(ProgressError) -> String? {
        try read { try Self.name(.learner, $0) }
    }

    package func remember(name: String) throws(ProgressError) {
        try write { try Self.set(.learner, to: name, $0) }
    }

    /// The learner who has claimed the work that was recorded without a name; nil if nobody has.
    package func claimant() throws(ProgressError) -> String? {
        try read { try Self.name(.claimant, $0) }
    }

    /// Assigns the work without a name to a learner, unless it is already claimed. Returns the learner who has it now.
    package func claimUnnamedWork(for learner: String, clock: Int64) throws(ProgressError) -> String {
        try write { db in
            if let claimant = try Self.name(.claimant, db) { return claimant }
            try Self.addedPerson(learner: learner, clock: clock, db)
            try Self.set(.claimant, to: learner, db)
            return learner
        }
    }

    /// Settings whose value is a learner's name.
    private enum NameSetting: String, CaseIterable {
        case learner
        case claimant
    }

    private static func name(_ setting: NameSetting, _ db: Database) throws -> String? {
        try String.fetchOne(db, sql: "SELECT value FROM setting WHERE name = ?", arguments: [setting.rawValue])
    }

    private static func set(_ setting: NameSetting, to name: String, _ db: Database) throws {
        try db.execute(
            sql: "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)", arguments: [setting.rawValue, name])
    }

    /// Removes a deleted learner's name. A claim also ends when the claimed work is deleted.
    static func forgetSettings(naming learner: String, _ db: Database) throws {
        for setting in NameSetting.allCases
        where try name(setting, db) == learner || setting == .claimant && learner == SessionIdentity.unnamed {
            try db.execute(sql: "DELETE FROM setting WHERE name = ?", arguments: [setting.rawValue])
        }
    }
}
