import ArgumentParser
import LabLibrary
import Storage
import SystemIO

/// The options `--data-dir` and `--store` of all commands that use stored progress.
struct DataFolder: ParsableArguments, DataOptions {
    @Option(name: .customLong("data-dir"), help: help("Where progress and packs are stored."), completion: .directory)
    var path: String?

    @Option(
        name: .customLong("store"),
        help: ArgumentHelp(
            """
            Keep progress in this PostgreSQL database: postgres://user@host/database, or env:NAME for the URL in a \
            variable. Defaults to $\(EnvironmentVariable.store), unless --data-dir is given.
            """, valueName: "url"))
    var database: String?

    func validate() throws { try Self.check(self) }

    fileprivate static func help(_ purpose: String) -> ArgumentHelp {
        ArgumentHelp(
            "\(purpose) Defaults to $\(EnvironmentVariable.dataHome)/shardlab, or ~/.local/share/shardlab.",
            valueName: "folder")
    }

    fileprivate static func check(_ options: some DataOptions) throws {
        if options.path == "" { throw ValidationError("--data-dir must not be empty.") }
        try checkIsFolder(options.path)
        do throws(PlainError) {
            if let database = options.database { try StoreArgument.check(database, option: "--store") }
        } catch {
            throw ValidationError(error.message)
        }
    }

    static func checkIsFolder(_ path: String?) throws {
        guard let path, StoreArgument.namesDatabase(path) else { return }
        throw ValidationError("--data-dir needs a folder. For a database, use --store.")
    }
}

/// The option `--data-dir` of the commands that use installed packs, but no progress.
struct PackFolder: ParsableArguments, DataOptions {
    @Option(name: .customLong("data-dir"), help: DataFolder.help("Where packs are installed."), completion: .directory)
    var path: String?

    /// Hidden, because packs are never installed in a database. It is only repeated in suggested commands.
    @Option(name: .customLong("store"), help: .private)
    var database: String?

    func validate() throws { try DataFolder.check(self) }
}
