import Foundation
import SystemIO

extension LabSearchPath {
    /// A command's search path: the user's own labs, the packs in `dataPath`, the user's packs, and the bundled labs.
    package init(labs: String? = nil, dataPath: String? = nil) throws {
        self.init(own: try Self.own(labs), packStores: InstalledPacks.searched(dataPath: dataPath), labsOption: labs)
    }

    private static func own(_ labs: String?) throws -> LabsFolder? {
        if let labs { return try LabsFolder(argument: labs) }
        guard let path = EnvironmentVariable.labs.value else {
            let directory = FileManager.default.currentDirectoryPath
            return LabsFolder(nearestTo: URL(filePath: directory, directoryHint: .isDirectory))
        }
        do throws(PlainError) {
            return try LabsFolder(argument: path)
        } catch {
            throw PlainError("\(EnvironmentVariable.labs): \(error.message)")
        }
    }
}

extension InstalledPacks {
    /// The packs of `--data-dir`, and then the user's, so that a folder for each class needs no packs of its own.
    package static func searched(dataPath: String?) -> [InstalledPacks] {
        let user = InstalledPacks(dataFolder: .userDataFolder)
        let named = dataPath.map { InstalledPacks(dataFolder: URL(filePath: $0, directoryHint: .isDirectory)) } ?? user
        return named.path == user.path ? [user] : [named, user]
    }
}
