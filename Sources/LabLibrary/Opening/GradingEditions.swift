import Foundation
package import LabEngine
import Synchronization
import SystemIO

/// The labs that submissions are graded by: the instructor's and the released ones, never those in a data folder.
package final class GradingEditions: Sendable {
    private let folders: [(labs: LabsFolder, release: String?)]
    private let found = Mutex<[String: [GradingEdition]]>([:])

    /// The library's labs, and those of earlier releases.
    package init(library: LabSearchPath) {
        folders = Self.folders(of: library)
    }

    /// Only the labs in `folder`, if there is one.
    package init(folder: String?, library: LabSearchPath) throws(LibraryError) {
        guard let folder else {
            folders = Self.folders(of: library)
            return
        }
        let named = LabsFolder(root: URL(filePath: folder, directoryHint: .isDirectory))
        guard !named.ids().isEmpty else {
            throw LibraryError("No labs found in \(folder). Specify a folder that has a subfolder for each topic.")
        }
        folders = [(named, nil)]
    }

    private static func folders(of library: LabSearchPath) -> [(labs: LabsFolder, release: String?)] {
        library.folders.map { ($0, nil) } + LabsFolder.released.map { ($0.labs, $0.version) }
    }

    /// The edition that a journal was made with, if it is here, and then the others: a replay shows whether the difference
    /// matters.
    package func editions(_ header: JournalHeader) -> [GradingEdition] {
        let editions = found.withLock { found in
            if let known = found[header.lab] { return known }
            let editions = read(header.lab)
            found[header.lab] = editions
            return editions
        }
        let isSame = { (edition: GradingEdition) in edition.logic == header.logic }
        return editions.filter(isSame) + editions.filter { !isSame($0) }
    }

    /// Each edition once, even if several folders have it.
    private func read(_ lab: String) -> [GradingEdition] {
        var editions: [GradingEdition] = []
        for (labs, release) in folders where labs.ids().contains(lab) {
            guard let texts = try? labs.texts(ofLab: lab), let edition = try? PlayableLab.edition(texts) else {
                continue
            }
            let source =
                release.map { "\(lab) of shardlab \($0)" } ?? (labs.isBundled ? lab : DisplayPath.relative(texts.path))
            let found = GradingEdition(edition, source: source)
            if !editions.contains(where: { $0.logic == found.logic }) { editions.append(found) }
        }
        return editions
    }
}
