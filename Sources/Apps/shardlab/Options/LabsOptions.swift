import ArgumentParser
import LabLibrary
import Storage
import SystemIO

/// The option `--labs`, which overrides the nearest `labs` folder.
struct LabsOptions: ParsableArguments {
    @Option(
        name: .customLong("labs"),
        help: ArgumentHelp(
            "Your labs: a folder or a pack file. Defaults to $\(EnvironmentVariable.labs), or the nearest labs folder.",
            valueName: "path"),
        completion: .file())
    var path: String?

    func validate() throws {
        if path == "" { throw ValidationError("--labs must not be empty.") }
    }

    /// The search path, including the packs of `--data-dir`.
    func searchPath(_ data: any DataOptions) throws -> LabSearchPath {
        try LabSearchPath(labs: path, dataPath: data.path)
    }
}
