import Foundation
package import LabEngine
package import LabLibrary
import SystemIO

/// Finds the labs that a call names by `topic/name`, file or folder.
package enum LabPaths {
    /// Their texts without duplicates; without names, all labs of the nearest folder.
    package static func texts(_ names: [String], in library: LabSearchPath) throws -> [LogicTexts] {
        guard !names.isEmpty else {
            let folder = library.nearest
            folder.diskPath.map(LabFolderFiles.init)?.reportLeftOut()
            return try folder.ids().map { id throws in try folder.texts(ofLab: id) }
        }
        var found: [LogicTexts] = []
        for name in names {
            for texts in try expanded(name, in: library) where !found.contains(where: { $0.path == texts.path }) {
                found.append(texts)
            }
        }
        return found
    }

    private static func expanded(_ name: String, in library: LabSearchPath) throws -> [LogicTexts] {
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: name, isDirectory: &isFolder), isFolder.boolValue else {
            return [try library.texts(of: name)]
        }
        let files = LabFolderFiles(name)
        files.reportLeftOut()
        guard !files.labs.isEmpty else {
            throw Problem("\(name) holds no labs. Name a lab's file, or a folder of labs.")
        }
        return try files.labs.map { path throws in
            try library.texts(of: path)
        }
    }
}
