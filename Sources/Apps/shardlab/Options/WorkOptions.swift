import ArgumentParser
import Foundation
import Grading
import LabLibrary
import LabTerminal
import SQLDatabase
import Storage
import Synchronization
import SystemIO

/// The arguments with which `verify` and `class` find the work of a class.
struct WorkOptions: ParsableArguments {
    @Argument(
        help:
            "Submissions, folders and archives, or a data folder or database. Defaults to --store, or else --data-dir.",
        completion: .file())
    var files: [String] = []

    @Option(
        name: .customLong("class"),
        help: ArgumentHelp("The class to read, if the store has several.", valueName: "name"))
    var className: String?

    @Option(
        help: ArgumentHelp("Grade only against the labs in this folder or pack file.", valueName: "path"),
        completion: .file())
    var labs: String?

    @Option(
        name: .customLong("data-dir"),
        help: ArgumentHelp("Also grade against the packs that are installed in this data folder.", valueName: "folder"),
        completion: .directory)
    var dataPath: String?

    @Option(
        name: .customLong("store"),
        help: ArgumentHelp(
            """
            The PostgreSQL database to read: a URL, or env:NAME. Defaults to $\(EnvironmentVariable.store). Any files \
            are also graded against its uploaded packs.
            """,
            valueName: "url"))
    var database: String?

    mutating func validate() throws {
        try DataFolder.checkIsFolder(dataPath)
        if files.isEmpty, database == nil, !StoreArgument.isInEnvironment {
            guard let dataPath else { throw ValidationError("Missing expected argument '<files> ...'") }
            files = [dataPath]
        }
        if files.contains(where: StoreArgument.namesDatabase), files.count > 1 || database != nil {
            throw ValidationError("A database cannot be read together with files or another database.")
        }
    }

    /// The input paths or the database, for messages.
    var paths: String { (try? databaseToRead())?.description ?? files.joined(separator: ", ") }

    private func namedDatabase() throws -> PostgresURL? {
        try database.map { try StoreArgument.url($0, option: "--store") }
    }

    /// Nil if the work is in files or in a data folder.
    private func databaseToRead() throws -> PostgresURL? {
        guard let first = files.first else { return try namedDatabase() ?? StoreArgument.environmentURL() }
        return StoreArgument.namesDatabase(first) ? try StoreArgument.url(first, option: "The argument") : nil
    }

    /// Refuses a nearest labs folder that is among the submissions, because a learner controls it.
    func searchPath() throws -> LabSearchPath {
        let library = try LabSearchPath(labs: labs, dataPath: dataPath)
        if labs == nil, EnvironmentVariable.labs.value == nil { try NearestLabs(in: library)?.check(against: files) }
        return library
    }

    func source(in library: LabSearchPath) throws -> any WorkSource {
        // Report an invalid labs folder once here, and not from every worker.
        _ = try GradingEditions(folder: labs, library: library)
        if let url = try databaseToRead() {
            return try WorkSources.open(.postgres(url), className: className, library: library)
        }
        // The submitter controls the packs in a data folder, so they are only used on request.
        for folder in files where labs == nil {
            let packs = InstalledPacks(dataFolder: URL(filePath: folder, directoryHint: .isDirectory))
            guard !packs.folders().isEmpty, !library.packStores.contains(where: { $0.path == packs.path }) else {
                continue
            }
            Console.printError(
                "Packs are installed in \(folder). To grade against them, add --data-dir \(RunCall.quoted(folder)).")
        }
        return try WorkSources.open(files, className: className, library: library)
    }

    /// Replays in worker processes, and shows the progress if standard error is a terminal.
    func verify(
        _ source: any WorkSource, in library: LabSearchPath, by rules: VerifyRules = VerifyRules()
    ) throws -> VerifiedBatch {
        let grader = Grader.workers(try workerCommand(library))
        let done = Mutex(0)
        let text = { @Sendable in "\(done.withLock { $0 }) of \(source.count) files verified" }
        return try ProgressLine.during(text, isShown: TerminalFacts.canRedrawErrors) {
            try source.verify(with: grader, by: rules) { count in
                done.withLock { $0 = max($0, count) }
            }
        }
    }

    private func workerCommand(_ library: LabSearchPath) throws -> WorkerCommand {
        let command = WorkerCommand(labs: labs, library: library)
        guard !files.isEmpty, let url = try namedDatabase() else { return command }
        let store = StoreLocation.postgres(url)
        // Report an unusable database once here, and not from every worker.
        guard try store.hasStore() else { throw PlainError(store.missingStoreMessage) }
        return command.includingPacks(of: nil, in: store)
    }
}
