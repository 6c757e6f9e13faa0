package import Foundation
import SystemIO

/// Where the export is kept that the owner of a personal server has uploaded to compare shard keys.
extension DataStore {
    package var sampleFolder: URL { (folder ?? .userDataFolder).appending(path: "uploaded-sample") }

    /// A hidden file with the learner who uploaded it. Version 0.9.0 wrote none.
    package var sampleOwnerFile: URL { sampleFolder.appending(path: ".owner") }

    /// Keeps the upload only if it is known to be somebody else's.
    func removeSample(of learner: String) {
        guard (folder ?? historyFolder) != nil, (sampleOwner ?? learner) == learner else { return }
        try? FileManager.default.removeItem(at: sampleFolder)
    }

    func moveSample(from source: String, to target: String) {
        if sampleOwner == source { try? Data(target.utf8).write(to: sampleOwnerFile) }
    }

    private var sampleOwner: String? { try? String(contentsOf: sampleOwnerFile, encoding: .utf8) }
}
