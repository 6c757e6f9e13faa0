import Foundation
import LabEngine
import LabLibrary
import Synchronization
import SystemIO

/// Labs that are parsed once and shared by all learners, until one of their files changes.
final class ParsedLabs: Sendable {
    typealias Parsed = (edition: LabEdition, texts: LogicTexts)

    private struct Key: Hashable {
        let id: String
        let folder: String?
    }

    private let known = Mutex<[Key: Parsed]>([:])

    func lab(_ id: String, in folder: LabsFolder) throws(LibraryError) -> Parsed {
        let key = Key(id: id, folder: folder.diskPath)
        if let lab = known.withLock({ $0[key] }), folder.isBundled || Self.isOnDisk(lab.texts) { return lab }
        let texts = try folder.texts(ofLab: id)
        let lab = (try PlayableLab.edition(texts), texts)
        known.withLock { $0[key] = lab }
        return lab
    }

    private static func isOnDisk(_ texts: LogicTexts) -> Bool {
        ([(texts.path, texts.lab)] + texts.enhancements.map { ($0.path, $0.text) }).allSatisfy { path, text in
            FileManager.default.contents(atPath: path) == Data(text.utf8)
        }
    }
}
