import Foundation
import LabLibrary

extension LabSearchPath {
    /// The labs as seen from the working directory, resolved once.
    static let current = LabSearchPath(
        from: URL(filePath: FileManager.default.currentDirectoryPath, directoryHint: .isDirectory))
}
