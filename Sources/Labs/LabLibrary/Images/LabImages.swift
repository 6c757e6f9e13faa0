import LabFormat

/// The images that a lab and its enhancements, or a course, name. Those that cannot be shown are left out.
package struct LabImages: Sendable {
    struct Key: Hashable {
        let path: String
        /// Nil in the text of a lab or course.
        var enhancement: String?
    }

    /// The images that one Markdown file names.
    struct Source: Equatable {
        let path: String
        let keys: [Key]
    }

    private var sources: [Source] = []
    private var found: [Key: ImageFile] = [:]
    /// The files on disk that are named, whether they exist or not.
    private(set) var stamps = FileStamps()

    package init() {}

    init(_ sources: [Source], files: (_ path: String) -> LabFiles) {
        self.sources = sources
        for source in sources where !source.keys.isEmpty { add(source.keys, in: files(source.path)) }
    }

    /// The distinct image files, sorted by name.
    package var files: [ImageFile] {
        Dictionary(found.values.map { ($0.name, $0) }) { first, _ in first }.values.sorted { $0.name < $1.name }
    }

    package var isUnchangedOnDisk: Bool { stamps == stamps.refreshed }

    /// The image for a destination in the text of the lab or course, or of the enhancement with this id.
    package func file(_ destination: String, enhancement: String? = nil) -> ImageFile? {
        LabImage.path(of: destination).flatMap { found[Key(path: $0, enhancement: enhancement)] }
    }

    func isCurrent(for sources: [Source]) -> Bool { sources == self.sources && isUnchangedOnDisk }

    private mutating func add(_ keys: [Key], in files: LabFiles) {
        var reader = ImageReader(files)
        var read: [String: ImageFile] = [:]
        for path in Set(keys.map(\.path)).sorted() {
            if let onDisk = files.diskPath(of: path) { stamps.add(onDisk) }
            if case .success(let image) = reader.read(path) { read[path] = ImageFile(image, path: path, in: files) }
        }
        for key in keys where found[key] == nil { found[key] = read[key.path] }
    }
}
