import LabEngine
import LabFormat
import LabLibrary
import Storage
import Synchronization
import SystemIO

/// What a folder contributes to the catalogue.
struct FolderListing: Sendable {
    enum Source: Sendable, Equatable {
        case own, shipped
        case upload(name: String)
    }

    let source: Source
    /// Includes labs with errors, which still shadow the same ids in later folders.
    let labIDs: [String]
    let courseIDs: [String]
    /// Empty until the catalogue is built.
    var labs: [String: Lab] = [:]
    var courses: [Course] = []
    /// How often the folder has been listed before.
    var revision = 0
}

/// Parses the labs of one folder once, and again when their files change.
final class ParsedFolder: Sendable {
    private struct Scan {
        var listing: FolderListing?
        var files: FileWatch
        var time = ContinuousClock.now
        /// Whether a listed lab was missing.
        var lacksLab: Bool = false
    }

    let folder: LabsFolder
    private let source: FolderListing.Source
    /// Used to find enhancements that are in another folder.
    private let library: LabSearchPath
    private let store: DataStore
    private let parsed = Mutex<[String: ParsedLab]>([:])
    /// The data files and scripts of each lab, also of one that is not listed because a file is missing.
    private let filePaths = Mutex<[String: [String]]>([:])
    private let scan: Mutex<Scan>
    private let warn: @Sendable (String) -> Void
    /// The last error of each lab whose earlier version is served.
    private let reportedErrors = Mutex<[String: String]>([:])

    init(
        _ folder: LabsFolder, source: FolderListing.Source, in library: LabSearchPath, store: DataStore,
        warn: @escaping @Sendable (String) -> Void = { _ in }
    ) {
        self.warn = warn
        (self.folder, self.source, self.library, self.store) = (folder, source, library, store)
        scan = Mutex(Scan(files: FileWatch(Self.paths(in: folder))))
    }

    func listing() -> FolderListing {
        scan.withLock { scan in
            let revision = scan.listing.map { $0.revision + 1 } ?? 0
            if let known = scan.listing {
                guard folder.diskPath != nil, ContinuousClock.now - scan.time > LabProvider.rescanInterval else {
                    return known
                }
                scan.time = .now
                let attached: [String] = filePaths.withLock { $0.values.flatMap(\.self) }
                let paths = Self.paths(in: folder) + attached
                let lackedLab = scan.lacksLab
                scan.lacksLab = !Set(known.labIDs).isSubset(of: folder.ids())
                // An editor may be about to write a missing file again, so it takes two scans to drop a lab.
                if lackedLab, scan.lacksLab {
                    scan = Scan(files: FileWatch(paths))
                } else if !scan.files.hasChange(paths) {
                    return known
                }
            }
            var listing = FolderListing(source: source, labIDs: folder.ids(), courseIDs: folder.courseNames())
            listing.courses = folder.coursesInOrder()
            listing.revision = revision
            scan.listing = listing
            return listing
        }
    }

    /// `id` must be one that the folder lists. If the lab was saved with errors, this returns the version before.
    func lab(_ id: String) throws(PlainError) -> ParsedLab {
        guard let known = parsed.withLock({ $0[id] }) else { return try parse(id) }
        if folder.diskPath == nil || known.isUnchangedOnDisk { return known }
        do {
            return try parse(id)
        } catch {
            if reportedErrors.withLock({ $0.updateValue(error.message, forKey: id) }) != error.message {
                warn("The saved lab \(id) has errors, so learners keep its previous version. \(error.message)")
            }
            return known
        }
    }

    private func parse(_ id: String) throws(PlainError) -> ParsedLab {
        let texts = store.restoringFiles(of: try library.texts(ofLab: id, in: folder))
        filePaths.withLock { $0[id] = texts.filePaths }
        let lab = ParsedLab(edition: try PlayableLab.edition(texts), texts: texts)
        parsed.withLock { $0[id] = lab }
        reportedErrors.withLock { $0[id] = nil }
        return lab
    }

    private static func paths(in folder: LabsFolder) -> [String] {
        guard folder.diskPath != nil else { return [] }
        return folder.ids().map { folder.path($0 + ".md") }
            + folder.courseNames().map { folder.path("\(LabsFolder.courses)/\($0).md") }
    }
}
