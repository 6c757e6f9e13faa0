import ArgumentParser
import Foundation
import LabLibrary

/// The option `--labs`, which takes the place of the nearest folder `labs`.
struct LabsOptions: ParsableArguments {
    static let variable = "SHARDLAB_LABS"

    @Option(
        name: .customLong("labs"),
        help: ArgumentHelp(
            "Your labs: a folder or a pack file. Defaults to $\(variable), or the nearest labs folder.",
            valueName: "path"),
        completion: .file())
    var path: String?

    func validate() throws {
        if path == "" { throw ValidationError("--labs must not be empty.") }
    }

    /// With the packs of `--data-dir`, for a command that has this option.
    func searchPath(_ data: DataFolder? = nil) throws -> LabSearchPath {
        try LabSearchPath(labs: path, dataPath: data?.path)
    }

    /// The value of the environment variable; nil if it is empty.
    static var environmentPath: String? {
        ProcessInfo.processInfo.environment[variable].flatMap { $0.isEmpty ? nil : $0 }
    }
}

extension LabSearchPath {
    /// A command's search path: the user's own labs, the packs in `dataPath`, the user's packs, and the bundled labs.
    init(labs: String? = nil, dataPath: String? = nil) throws {
        self.init(own: try Self.own(labs), packStores: DataFolder.packStores(dataPath), labsOption: labs)
    }

    private static func own(_ labs: String?) throws -> LabsFolder? {
        if let labs { return try LabsFolder(argument: labs) }
        guard let path = LabsOptions.environmentPath else {
            let directory = FileManager.default.currentDirectoryPath
            return LabsFolder(nearestTo: URL(filePath: directory, directoryHint: .isDirectory))
        }
        do throws(LibraryError) {
            return try LabsFolder(argument: path)
        } catch {
            throw Problem("\(LabsOptions.variable): \(error.message)")
        }
    }
}
