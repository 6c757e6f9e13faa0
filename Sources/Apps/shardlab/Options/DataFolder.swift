import ArgumentParser
import Foundation
import LabLibrary
import SQLDatabase
import Storage
import SystemIO

/// The options `--data-dir` and `--store` of all commands that use stored progress.
struct DataFolder: ParsableArguments {
    @Option(
        name: .customLong("data-dir"), help: "The folder where progress and packs are stored.", completion: .directory)
    var path: String?

    @Option(
        name: .customLong("store"),
        help: ArgumentHelp(
            "A PostgreSQL database for the progress: postgres://user@host/database, or env:NAME for the URL in a variable. Defaults to $\(StoreLocation.variable), unless --data-dir is given.",
            valueName: "url"))
    var database: String?

    private static let ignoredVariableWarning: Void = Console.printError(
        "warning: \(StoreLocation.variable) is ignored, because --data-dir is given. \(Self.advice)")
    private static let advice =
        "To use the database, add --store \(StoreLocation.variablePrefix)\(StoreLocation.variable)."

    func validate() throws {
        if path == "" { throw ValidationError("--data-dir must not be empty.") }
        try Self.checkIsFolder(path)
        do throws(Problem) {
            if let database { try StoreArgument.check(database, option: "--store") }
        } catch {
            throw ValidationError(error.message)
        }
    }

    static func checkIsFolder(_ path: String?) throws {
        guard let path, StoreArgument.namesDatabase(path) else { return }
        throw ValidationError("--data-dir needs a folder. For a database, use --store.")
    }

    /// Nobody watches a service start, so a server does not choose between two stores with only a warning.
    func checkIsUnambiguous() throws(Problem) {
        guard ignoresVariable else { return }
        throw Problem(
            "Both --data-dir and \(StoreLocation.variable) are set. \(Self.advice) To use the folder, unset the variable."
        )
    }

    private var ignoresVariable: Bool { database == nil && path != nil && StoreArgument.isInEnvironment }

    /// The options as they are repeated in suggested commands. `Passwords` has already removed a password.
    var arguments: [String] { (path.map { ["--data-dir", $0] } ?? []) + (database.map { ["--store", $0] } ?? []) }

    var url: URL { path.map { URL(filePath: $0, directoryHint: .isDirectory) } ?? Self.defaultURL }

    /// The packs of `--data-dir`, and then the user's, so that a folder for each class needs no packs of its own.
    static func packStores(_ path: String?) -> [InstalledPacks] {
        let user = InstalledPacks(dataFolder: defaultURL)
        let named = path.map { InstalledPacks(dataFolder: URL(filePath: $0, directoryHint: .isDirectory)) } ?? user
        return named.path == user.path ? [user] : [named, user]
    }

    /// `shardlab` in the user's XDG data home.
    private static var defaultURL: URL {
        let environment = ProcessInfo.processInfo.environment
        if let home = environment["XDG_DATA_HOME"], home.hasPrefix("/") {
            return URL(filePath: home, directoryHint: .isDirectory).appending(path: "shardlab")
        }
        let home =
            environment["HOME"].flatMap { $0.hasPrefix("/") ? URL(filePath: $0, directoryHint: .isDirectory) : nil }
            ?? FileManager.default.homeDirectoryForCurrentUser
        return home.appending(path: ".local/share/shardlab")
    }

    /// `--store` comes first, then `--data-dir`, then the variable.
    func location() throws(Problem) -> StoreLocation {
        if let database { return .postgres(try StoreArgument.url(database, option: "--store")) }
        if ignoresVariable { Self.ignoredVariableWarning }
        guard path == nil, let named = try StoreArgument.environmentURL() else { return .folder(url.relativePath) }
        return .postgres(named)
    }

    /// Nil if nothing has been stored yet; no folder and no tables are created then.
    func existingStore() throws(Problem) -> ProgressStore? {
        let location: StoreLocation = try location()
        return try Problem.wrapping { () throws(ProgressError) -> ProgressStore? in
            try location.hasStore() ? withHistory(ProgressStore(existing: location)) : nil
        }
    }

    /// For a command that changes nothing: an empty store where nothing has been stored yet.
    func storeToRead() throws(Problem) -> ProgressStore {
        if let store = try existingStore() { return store }
        return try Problem.wrapping { () throws(ProgressError) in try ProgressStore() }
    }

    func store() throws(Problem) -> ProgressStore {
        let location: StoreLocation = try location()
        return try Problem.wrapping { () throws(ProgressError) -> ProgressStore in
            guard case .postgres(let database) = location else { return try ProgressStore(folder: url) }
            return withHistory(try ProgressStore(postgres: database))
        }
    }

    private func withHistory(_ store: ProgressStore) -> ProgressStore {
        var store = store
        if store.folder == nil { store.historyFolder = url }
        return store
    }
}
