import ArgumentParser
import Foundation
import LabLibrary
import Progress
import SystemIO

/// The option `--data-dir` of all commands that use stored progress.
struct DataFolder: ParsableArguments {
    @Option(
        name: .customLong("data-dir"), help: "The folder where progress and packs are stored.", completion: .directory)
    var path: String?

    func validate() throws {
        if path == "" { throw ValidationError("--data-dir must not be empty.") }
    }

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

    /// Nil if nothing has been stored yet; the folder is not created then.
    func existingStore() throws(Problem) -> ProgressStore? {
        let file = url.appending(path: ProgressStore.fileName)
        guard FileManager.default.fileExists(atPath: file.path) else { return nil }
        return try Problem.wrapping { () throws(ProgressError) in try ProgressStore(existing: url) }
    }

    /// For a command that changes nothing: an empty store where nothing has been stored yet.
    func storeToRead() throws(Problem) -> ProgressStore {
        if let store = try existingStore() { return store }
        return try Problem.wrapping { () throws(ProgressError) in try ProgressStore() }
    }

    func store() throws(Problem) -> ProgressStore {
        try Problem.wrapping { () throws(ProgressError) in try ProgressStore(folder: url) }
    }
}
