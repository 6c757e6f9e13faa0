package import Foundation
import SystemIO

/// The values of `--data-dir` and `--store`, which select the store and the installed packs.
package protocol DataOptions {
    var path: String? { get }
    var database: String? { get }
}

private let databaseAdvice =
    "To use the database, add --store \(StoreLocation.variablePrefix)\(StoreLocation.variable)."

/// A global is initialized once, so the warning is printed once.
private let ignoredVariableWarning: Void = Console.printError(
    "warning: \(StoreLocation.variable) is ignored, because --data-dir is given. \(databaseAdvice)")

extension DataOptions {
    /// The options as they are repeated in suggested commands. `Passwords` has already removed a password.
    package var arguments: [String] {
        (path.map { ["--data-dir", $0] } ?? []) + (database.map { ["--store", $0] } ?? [])
    }

    package var url: URL { path.map { URL(filePath: $0, directoryHint: .isDirectory) } ?? .userDataFolder }

    /// Throws if both `--data-dir` and the store variable are set. A server starts unattended, so a warning would be
    /// missed.
    package func checkIsUnambiguous() throws {
        guard ignoresVariable else { return }
        throw PlainError(
            "Both --data-dir and \(StoreLocation.variable) are set. \(databaseAdvice) "
                + "To use the folder, unset the variable.")
    }

    /// `--store` takes precedence, then `--data-dir`, then the variable.
    package func location() throws -> StoreLocation {
        if let database { return .postgres(try StoreArgument.url(database, option: "--store")) }
        if ignoresVariable { ignoredVariableWarning }
        guard path == nil, let named = try StoreArgument.environmentURL() else { return .folder(url.relativePath) }
        return .postgres(named)
    }

    /// Nil if nothing has been stored yet; no folder and no tables are created then.
    package func existingStore() throws -> DataStore? {
        let location = try location()
        return try location.hasStore() ? prepared(DataStore(existing: location)) : nil
    }

    /// For a command that changes nothing: it migrates no store, and gets an empty one if nothing has been stored yet.
    package func storeToRead() throws -> DataStore {
        let location: StoreLocation = try location()
        return try location.hasStore() ? prepared(DataStore(reading: location)) : DataStore()
    }

    /// For a command that changes existing rows. It gets an empty store in memory if nothing has been stored yet.
    package func storeToChange() throws -> DataStore { try existingStore() ?? DataStore() }

    /// Creates the store if it is missing. `report` replaces standard error for the notice of a migration.
    package func store(report: ((String) -> Void)? = nil) throws -> DataStore {
        guard case .postgres(let database) = try location() else {
            return prepared(try DataStore(folder: url), report: report)
        }
        return prepared(try DataStore(postgres: database), report: report)
    }

    private var ignoresVariable: Bool { database == nil && path != nil && StoreArgument.isInEnvironment }

    private func prepared(_ store: DataStore, report: ((String) -> Void)? = nil) -> DataStore {
        if store.opening == .migrated {
            let notice: String = "Migrated the store \(store.name). Earlier versions of shardlab can no longer open it."
            if let report { report(notice) } else { Console.printError(notice) }
        }
        var store = store
        if store.folder == nil { store.historyFolder = url }
        return store
    }
}
