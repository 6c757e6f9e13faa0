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
    /// The labs whose files differ from the offered version, and when that was last checked.
    private let waiting = Mutex<[String: ContinuousClock.Instant]>([:])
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
        // Another process may have loaded one of them.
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

    /// The version that the server offers. `id` must be one that the folder lists.
    func lab(_ id: String) throws(PlainError) -> ParsedLab {
        guard let known = parsed.withLock({ $0[id] }) else { return offer(try firstVersion(of: id), as: id) }
        guard folder.diskPath != nil else { return known }
        if let time = waiting.withLock({ $0[id] }), ContinuousClock.now - time < LabProvider.rescanInterval {
            return known
        }
        if known.isUnchangedOnDisk {
            waiting.withLock { $0[id] = nil }
            return known
        }
        do throws(PlainError) {
            guard reloading == .byStaff else { return offer(try parse(id), as: id) }
            wait(for: id, because: "An instructor can load it on the dashboard.")
            return offer(try loadedVersion(of: id, known: known), as: id)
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
        for id in folder.ids() { _ = try? lab(id) }
    }

    /// Nil if the server offers the lab as it is on disk, or not at all.
    func savedLab(_ id: String) -> SavedLab? {
        guard let offered = try? lab(id), !offered.isUnchangedOnDisk else { return nil }
        let saved = try? parse(id)
        guard saved?.texts != offered.texts else { return nil }
        let lab = offered.edition.lab
        return SavedLab(id: id, title: lab.withoutValues(lab.title), hasErrors: saved == nil)
    }

    /// Does nothing if the file has errors.
    func load(_ id: String) throws(StoreError) {
        guard let saved = try? parse(id) else { return }
        try store.recordLoaded(saved.texts)
        _ = offer(saved, as: id)
    }

    private func firstVersion(of id: String) throws(PlainError) -> ParsedLab {
        reloading == .byStaff ? try loadedVersion(of: id, known: nil) : try parse(id)
    }

    /// The version that the store has recorded. If it has none that can be played, the file is loaded.
    private func loadedVersion(of id: String, known: ParsedLab?) throws(PlainError) -> ParsedLab {
        let loaded: LogicTexts?
        do {
            loaded = try store.loadedLab(atPath: folder.path(id + ".md"))
        } catch {
            if let known { return known }
            return try parse(id)
        }
        if let known, known.texts == loaded { return known }
        // This also reads the data files that both versions have.
        let saved = Result { () throws(PlainError) in try parse(id) }
        if case .success(let lab) = saved, lab.texts == loaded { return lab }
        if let texts = loaded.flatMap({ try? store.addingFiles(to: $0) }),
            texts.files.allSatisfy({ $0.content != nil }), let edition = try? PlayableLab.edition(texts)
        {
            return withExtendedLifetime(saved) { ParsedLab(edition: edition, texts: texts) }
        }
        let lab = try saved.get()
        // With a full disk, the server must still start.
        try? store.recordLoaded(lab.texts)
        return lab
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
        return folder.ids().map { folder.path($0 + ".md") }
            + folder.courseNames().map { folder.path("\(LabsFolder.courses)/\($0).md") }
    }
}
