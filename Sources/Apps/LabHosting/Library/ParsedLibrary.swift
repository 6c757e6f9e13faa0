import Classroom
import LabEngine
package import LabFormat
package import LabLibrary
import Storage
import Synchronization

/// The parsed folders of a search path, and of its extensions with uploaded packs.
final class ParsedLibrary: Sendable {
    let library: LabSearchPath
    let courseRules: CourseRules
    /// In the order of `library.folders`.
    let folders: [ParsedFolder]
    let labImages = ImageIndex<LogicTexts>()
    let courseImages = ImageIndex<Course>()
    private let classes: ClassStore
    /// The folders of uploaded packs, by class.
    private let classFolders: [ClassID: [ParsedFolder]]
    /// The revisions of the listings whose puzzles the store has recorded.
    private let recorded = Mutex<[Int]?>(nil)
    /// The cached catalogue, with the revisions of the listings that it was built from.
    private let merged = Mutex<(revisions: [Int], catalogue: Catalogue)?>(nil)
    private let orderedCourses = Mutex<(revisions: [Int], courses: [Course])>(([], []))
    private let extended = BoundedCache<[ClassPacks], ParsedLibrary>(maxIdleTime: .seconds(600))
    private let uploads = BoundedCache<ClassPacks.Version, ParsedFolder?>(maxIdleTime: .seconds(600))

    convenience init(
        _ library: LabSearchPath, store: DataStore, reloading: LabReloading, warn: @escaping @Sendable (String) -> Void
    ) {
        let folders: [ParsedFolder] = library.folders.map {
            ParsedFolder(
                $0, source: $0.isBundled ? .shipped : .own, in: library, store: store,
                reloading: $0.origin == .own && $0.diskPath != nil ? reloading : .automatic, warn: warn)
        }
        self.init(library, folders: folders, classes: ClassStore(store))
    }

    /// With the packs that are installed now.
    func withInstalledPacks() -> ParsedLibrary {
        ParsedLibrary(
            library.rescanned(), store: classes.progress, reloading: folders[0].reloading, warn: folders[0].warn)
    }

    private init(
        _ library: LabSearchPath, folders: [ParsedFolder], classFolders: [ClassID: [ParsedFolder]] = [:],
        classes: ClassStore
    ) {
        self.library = library
        self.folders = folders
        self.classFolders = classFolders
        self.classes = classes
        courseRules = CourseRules(store: classes.progress, library: library)
    }

    func including(_ packs: [ClassPacks]) throws -> ParsedLibrary {
        try extended.value(for: packs) {
            let uploaded: [ParsedFolder] = try packs.flatMap(\.current).compactMap(folder)
            let path = classes.library(library, with: uploaded.map(\.folder), of: packs)
            let byClass = Dictionary(try packs.map { ($0.classID, try $0.current.compactMap(folder)) }) { first, _ in
                first
            }
            return ParsedLibrary(path, folders: folders + uploaded, classFolders: byClass, classes: classes)
        }
    }

    private func folder(of version: ClassPacks.Version) throws -> ParsedFolder? {
        try uploads.value(for: version) { () throws -> ParsedFolder? in
            guard let pack = try classes.pack(contentsOf: version.id) else { return nil }
            let path = library.checking(upload: pack)
            return ParsedFolder(pack.folder, source: .upload(name: pack.name), in: path, store: classes.progress)
        }
    }

    func catalogue() -> Catalogue {
        let listings: [FolderListing] = folders.map { $0.listing() }
        let revisions: [Int] = listings.map(\.revision)
        defer { if recorded.withLock({ $0 }) != revisions { try? recordPuzzles(at: revisions) } }
        if let known = merged.withLock({ $0 }), known.revisions == revisions { return known.catalogue }
        // These may need the store, for which nobody must wait while holding the lock.
        for folder in folders where folder.reloading == .byStaff { folder.parseAll() }
        // Under the lock, so that simultaneous requests do not each parse all labs.
        let catalogue = merged.withLock { known in
            if let known, known.revisions == revisions { return known.catalogue }
            let catalogue = Catalogue(withLabs(listings))
            known = (revisions, catalogue)
            return catalogue
        }
        // A listing can still have a lab that was removed from the disk, and then uploaded as a private exam.
        let own = zip(folders, listings).filter { $1.source == .own || $1.source == .shipped }
        try? classes.publish(own.flatMap { folder, _ in folder.folder.ids() })
        return catalogue
    }

    /// Two classes can upload different labs under one id, so uploads are recorded for each class.
    private func recordPuzzles(at revisions: [Int]) throws(StoreError) {
        let labs = merged.withLock { $0?.catalogue.labs } ?? [:]
        let listings = folders.map { $0.listing() }
        let own = listings.filter { [.own, .shipped].contains($0.source) }.flatMap(\.labIDs)
        try classes.progress.recordPuzzles(among: own.compactMap { labs[$0] })
        for (classID, folders) in classFolders {
            let uploaded = folders.flatMap { folder in
                folder.listing().labIDs.compactMap { try? folder.lab($0).edition.lab }
            }
            try classes.progress.recordPuzzles(among: uploaded, uploadedTo: classID)
        }
        recorded.withLock { $0 = revisions }
    }

    func courses() -> [Course] {
        let listings = folders.map { $0.listing() }
        let revisions = listings.map(\.revision)
        return orderedCourses.withLock { known in
            if known.revisions != revisions { known = (revisions, Catalogue(listings).courses) }
            return known.courses
        }
    }

    /// Parses the labs that no earlier folder shadows.
    private func withLabs(_ listings: [FolderListing]) -> [FolderListing] {
        var seen: Set<String> = []
        return zip(folders, listings).map { folder, listing in
            var listing = listing
            for id in listing.labIDs where seen.insert(id).inserted {
                listing.labs[id] = folder.listedLab(id)
            }
            return listing
        }
    }
}

/// Caches the names and sizes of the images of each lab or course, until its text or one of the files changes.
final class ImageIndex<Text: Equatable & Sendable>: Sendable {
    /// Has its own lock, so a class that opens a lab together reads its images once and blocks no other lab.
    private final class Entry: Sendable {
        let state = Mutex<(text: Text, images: LabImages)?>(nil)
    }

    private let entries = Mutex<[String: Entry]>([:])

    /// `id` must be that of a listed lab or course, which bounds the cache.
    func images(of text: Text, id: String, read: () -> LabImages) -> LabImages {
        let entry = entries.withLock { entries -> Entry in
            let entry = entries[id] ?? Entry()
            entries[id] = entry
            return entry
        }
        return entry.state.withLock { state in
            if let state, state.text == text, state.images.isUnchangedOnDisk { return state.images }
            let images = read()
            state = (text, images)
            return images
        }
    }
}

extension LabProvider {
    /// The current lab's images, also used by attempts on earlier editions. Empty if the lab is missing or has errors.
    package func images(ofLab id: String) -> LabImages {
        guard let texts = try? lab(id).texts else { return LabImages() }
        let parsed = parsed
        return parsed.labImages.images(of: texts, id: id) { parsed.library.images(of: texts) }
    }

    package func images(of course: Course) -> LabImages {
        let parsed = parsed
        return parsed.courseImages.images(of: course, id: course.id) { parsed.library.images(of: course) }
    }
}
