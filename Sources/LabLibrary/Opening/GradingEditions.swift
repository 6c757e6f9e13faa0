import Foundation
package import LabEngine
import Synchronization
import SystemIO

/// The labs that submissions are graded by: the instructor's and the released ones, never those in a data folder.
package final class GradingEditions: Sendable {
    private let folders: [(labs: LabsFolder, release: String?)]
    private let found = Mutex<[String: [GradingEdition]]>([:])

    /// The labs in `folder`; without one, those of the nearest folder, those that the program carries, and those of
    /// earlier releases.
    package init(folder: String?, library: LabSearchPath) throws(LibraryError) {
        if let folder {
            let named = LabsFolder(root: URL(filePath: folder, directoryHint: .isDirectory))
            guard !named.ids().isEmpty else {
                throw LibraryError("\(folder) holds no labs. Name a folder like labs, with a folder for each topic.")
            }
            folders = [(named, nil)]
        } else {
            folders = library.folders.map { ($0, nil) } + LabsFolder.released.map { ($0.labs, $0.version) }
        }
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
