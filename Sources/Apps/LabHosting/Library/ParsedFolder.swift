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
    let reloading: LabReloading
    let warn: @Sendable (String) -> Void
    private let source: FolderListing.Source
    /// Used to find enhancements that are in another folder.
    private let library: LabSearchPath
    private let store: DataStore
    private let parsed = Mutex<[String: ParsedLab]>([:])
    /// The data files and scripts of each lab, also of one that is not listed because a file is missing.
    private let filePaths = Mutex<[String: [String]]>([:])
    private let scan: Mutex<Scan>
    /// The labs whose files would be reloaded but have errors, and when that was last checked.
    private let waiting = Mutex<[String: ContinuousClock.Instant]>([:])
    /// When the store was last asked what other processes have loaded.
    private let lastPoll = Mutex(ContinuousClock.now)
    /// Whether the listing needs a new revision, even if no file has changed since.
    private let hasReplacedLab = Atomic<Bool>(false)

    init(
        _ folder: LabsFolder, source: FolderListing.Source, in library: LabSearchPath, store: DataStore,
        reloading: LabReloading = .automatic, warn: @escaping @Sendable (String) -> Void = { _ in }
    ) {
        self.reloading = reloading
        self.warn = warn
        (self.folder, self.source, self.library, self.store) = (folder, source, library, store)
        scan = Mutex(Scan(files: FileWatch(Self.paths(in: folder))))
    }

    func listing() -> FolderListing {
        pollLoadedLabs()
        for id in waiting.withLock({ Array($0.keys) }) { _ = try? lab(id) }
        return scan.withLock { scan in
            let revision = scan.listing.map { $0.revision + 1 } ?? 0
            if let known = scan.listing, !hasReplacedLab.exchange(false, ordering: .relaxed) {
                guard folder.diskPath != nil, ContinuousClock.now - scan.time > LabProvider.rescanInterval else {
                    return known
                }
                scan.time = .now
                let attached: [String] = filePaths.withLock { $0.values.flatMap(\.self) }
                let paths = Self.paths(in: folder) + attached
                let lackedLab = scan.lacksLab
                scan.lacksLab = !Set(known.labIDs).isSubset(of: ids())
                // An editor may be about to write a missing file again, so it takes two scans to drop a lab.
                if lackedLab, scan.lacksLab {
                    scan = Scan(files: FileWatch(paths))
                } else if !scan.files.hasChange(paths) {
                    return known
                }
            }
            var listing = FolderListing(source: source, labIDs: ids(), courseIDs: folder.courseNames())
            listing.courses = folder.coursesInOrder()
            listing.revision = revision
            scan.listing = listing
            return listing
        }
    }

    func hasLab(_ id: String) -> Bool {
        folder.hasLab(id) || reloading == .byStaff && listing().labIDs.contains(id)
    }

    private func ids() -> [String] {
        let onDisk = folder.ids()
        return reloading == .byStaff ? onDisk + loaded.questions(missingFrom: onDisk).map(\.labID) : onDisk
    }

    /// The version that the server offers. `id` must be one that the folder lists.
    func lab(_ id: String) throws(PlainError) -> ParsedLab {
        pollLoadedLabs()
        guard let known = parsed.withLock({ $0[id] }) else { return offer(try firstVersion(of: id), as: id) }
        guard folder.diskPath != nil, reloading == .automatic else { return known }
        if let time = waiting.withLock({ $0[id] }), ContinuousClock.now - time < LabProvider.rescanInterval {
            return known
        }
        if known.isUnchangedOnDisk {
            waiting.withLock { $0[id] = nil }
            return known
        }
        do throws(PlainError) {
            return offer(try parse(id), as: id)
        } catch {
            wait(for: id, because: error.message)
            return known
        }
    }

    /// Like `lab`, for the catalogue. If staff reload the labs, it relies on `parseAll`, and does not use the store.
    func listedLab(_ id: String) -> Lab? {
        (reloading == .byStaff ? parsed.withLock { $0[id] } : try? lab(id))?.edition.lab
    }

    func parseAll() {
        for id in ids() { _ = try? lab(id) }
    }

    /// Nil if the server offers the lab as it is on disk, or not at all.
    func savedLab(_ id: String) -> SavedLab? {
        guard let offered = try? lab(id) else { return nil }
        guard !offered.isUnchangedOnDisk || !offered.texts.origin.isCurrent else { return nil }
        let saved = try? parse(id)
        if let saved, saved.texts.hasSameContent(as: offered.texts) { return nil }
        let lab = offered.edition.lab
        return SavedLab(
            id: id, file: offered.texts.fileInFolder, title: lab.withoutValues(lab.questionFile?.title ?? lab.title),
            hasErrors: saved == nil)
    }

    /// See `LabProvider.load`.
    func load(_ id: String, after test: (_ id: String) throws -> Void) throws -> Bool {
        let file = folder.file(ofLab: id)
        let onDisk = folder.ids()
        var changed: [String: ParsedLab] = [:]
        for id in onDisk where folder.file(ofLab: id) == file {
            let tested = try? parse(id)
            if let tested, try store.loadedLab(id)?.texts.hasSameContent(as: tested.texts) == true { continue }
            try test(id)
            guard let tested, tested.texts == (try? parse(id))?.texts else { return false }
            changed[id] = tested
        }
        for (id, lab) in changed { _ = offer(try loaded.record(lab, as: id), as: id) }
        for removed in loaded.questions(missingFrom: onDisk) where removed.fileInFolder == file {
            try store.forgetLoaded(removed.labID)
        }
        return true
    }

    private var loaded: LoadedLabs { LoadedLabs(folder: folder, store: store) }

    private func firstVersion(of id: String) throws(PlainError) -> ParsedLab {
        reloading == .byStaff ? try loadedVersion(of: id, known: nil) : try parse(id)
    }

    private func loadedVersion(of id: String, known: ParsedLab?) throws(PlainError) -> ParsedLab {
        try loaded.lab(id, known: known) { () throws(PlainError) in try parse(id) }
    }

    /// Takes over the versions that other processes have loaded.
    private func pollLoadedLabs() {
        guard reloading == .byStaff else { return }
        let isDue = lastPoll.withLock { time in
            guard ContinuousClock.now - time > LabProvider.rescanInterval else { return false }
            time = .now
            return true
        }
        guard isDue, let tokens = try? store.loadTokens() else { return }
        for (id, known) in parsed.withLock({ $0 }) where known.loadToken != tokens[id] {
            if tokens[id] == nil, !folder.hasLab(id) { continue }
            if let lab = try? loadedVersion(of: id, known: known) { _ = offer(lab, as: id) }
        }
    }

    private func parse(_ id: String) throws(PlainError) -> ParsedLab {
        let texts = store.restoringFiles(of: try library.texts(ofLab: id, in: folder))
        filePaths.withLock { $0[id] = texts.filePaths }
        return ParsedLab(edition: try PlayableLab.edition(texts), texts: texts)
    }

    private func offer(_ lab: ParsedLab, as id: String) -> ParsedLab {
        let previous = parsed.withLock { $0.updateValue(lab, forKey: id) }
        if let previous, previous.texts != lab.texts { hasReplacedLab.store(true, ordering: .relaxed) }
        return lab
    }

    private func wait(for id: String, because reason: String) {
        guard waiting.withLock({ $0.updateValue(.now, forKey: id) }) == nil else { return }
        warn("The lab \(id) was saved, but learners keep its previous version. \(reason)")
    }

    private static func paths(in folder: LabsFolder) -> [String] {
        guard folder.diskPath != nil else { return [] }
        return folder.labFileNames().map { folder.path($0 + ".md") }
            + folder.courseNames().map { folder.path("\(LabsFolder.courses)/\($0).md") }
    }
}
