import Foundation
package import LabEngine
import LabFormat
package import LabLibrary
package import Progress
import Synchronization
import SystemIO

/// A lab that is parsed once and shared by all learners.
struct ParsedLab: Sendable {
    let edition: LabEdition
    let texts: LogicTexts

    fileprivate var isUnchangedOnDisk: Bool {
        ([(texts.path, texts.lab)] + texts.enhancements.map { ($0.path, $0.text) }).allSatisfy { path, text in
            FileManager.default.contents(atPath: path) == Data(text.utf8)
        } && texts.files.allSatisfy { $0.isUnchanged(in: LabFiles(besideFile: texts.path)) }
    }
}

/// A server's cache of a library's labs and courses. It reloads them when their files change.
package final class LabProvider: Sendable {
    private struct Listing {
        var catalogue: Catalogue?
        var files: FileWatch
        var lastScan = ContinuousClock.now
    }

    private struct Key: Hashable {
        let id: String
        let folder: String?
    }

    private static let rescanInterval = Duration.seconds(1)

    package let library: LabSearchPath
    package let store: ProgressStore
    package let courseRules: CourseRules
    private let parsed = Mutex<[Key: ParsedLab]>([:])
    private let listing: Mutex<Listing>

    /// Parses all labs, so that the first learner does not have to wait for that.
    package init(_ library: LabSearchPath, store: ProgressStore) {
        self.library = library
        self.store = store
        courseRules = CourseRules(store: store, library: library)
        listing = Mutex(Listing(files: FileWatch(Self.paths(in: library.nearest))))
        _ = catalogue()
    }

    /// The labs and courses of the nearest folder, without those that have errors.
    package func catalogue() -> Catalogue {
        let folder = library.nearest
        return listing.withLock { listing in
            if let known = listing.catalogue {
                guard !folder.isBundled, ContinuousClock.now - listing.lastScan > Self.rescanInterval else {
                    return known
                }
                listing.lastScan = .now
                guard listing.files.hasChange(Self.paths(in: folder)) else { return known }
            }
            var labs: [String: Lab] = [:]
            for id in folder.ids() { labs[id] = try? lab(id, in: folder).edition.lab }
            let catalogue = Catalogue(courses: folder.coursesInOrder(), labs: labs)
            listing.catalogue = catalogue
            return catalogue
        }
    }

    package func edition(of id: String) throws(HostingError) -> LabEdition { try lab(id).edition }

    /// Only finds labs that a folder lists, so an id from a request is never used as a path.
    func lab(_ id: String) throws(HostingError) -> ParsedLab {
        guard let folder = library.folder(ofLab: id) else { throw .notFound("There is no lab \"\(id)\".") }
        do {
            return try lab(id, in: folder)
        } catch {
            throw .invalidFile(error.message)
        }
    }

    private func lab(_ id: String, in folder: LabsFolder) throws(LibraryError) -> ParsedLab {
        let key = Key(id: id, folder: folder.diskPath)
        if let lab = parsed.withLock({ $0[key] }), folder.isBundled || lab.isUnchangedOnDisk { return lab }
        let texts = store.restoringFiles(of: try folder.texts(ofLab: id))
        let lab = ParsedLab(edition: try PlayableLab.edition(texts), texts: texts)
        parsed.withLock { $0[key] = lab }
        return lab
    }

    private static func paths(in folder: LabsFolder) -> [String] {
        guard !folder.isBundled else { return [] }
        return folder.ids().map { folder.path($0 + ".md") }
            + folder.courseNames().map { folder.path("\(LabsFolder.courses)/\($0).md") }
    }
}
