import BSON
import Foundation
import Hashing
package import LabEngine
package import LabFormat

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

/// A checked image of a lab, enhancement or course. It does not hold the bytes, so it is cheap to cache.
package struct ImageFile: Sendable {
    /// A hash of the content with the format's extension, such as `3f9a…c8d0.png`.
    package let name: String
    package let info: ImageInfo
    private let path: String
    private let files: LabFiles

    init(_ image: LabImage, path: String, in files: LabFiles) {
        (name, info, self.path, self.files) = (Self.name(of: image), image.info, path, files)
    }

    /// Reads the image again; nil if it has changed since.
    package func bytes() -> [UInt8]? {
        guard let image = try? LabImage.read(path: path, in: files).get(), Self.name(of: image) == name else {
            return nil
        }
        return image.bytes
    }

    package func dataAddress() -> String? {
        bytes().map { "data:\(info.format.mediaType);base64,\(Data($0).base64EncodedString())" }
    }

    private static func name(of image: LabImage) -> String {
        let digest = image.bytes.withUnsafeBytes { HashFunction.sha256.hash($0) }
        return "\(Hexadecimal.text(Array(digest.bytes.prefix(16)))).\(image.info.format.rawValue)"
    }
}

extension LabSearchPath {
    /// Reads and checks the images of a lab that was found in this search path, or given as a file.
    ///
    /// - Parameter known: an earlier result for this lab, which is returned if none of its images has changed.
    package func images(of texts: LogicTexts, known: LabImages? = nil) -> LabImages {
        let paths: [String] = texts.parsedWithoutFiles.lab?.imagePaths ?? []
        var sources = [LabImages.Source(path: texts.path, keys: paths.map { LabImages.Key(path: $0) })]
        for text in texts.enhancements {
            let file = text.parsedEnhancements.file
            let keys: [LabImages.Key] = (file?.enhancements ?? []).flatMap { enhancement in
                enhancement.imagePaths.map { LabImages.Key(path: $0, enhancement: enhancement.id) }
            }
            sources.append(LabImages.Source(path: text.path, keys: keys))
        }
        if let known, known.isCurrent(for: sources) { return known }
        return LabImages(sources, files: files)
    }

    package func images(of course: Course) -> LabImages {
        let keys: [LabImages.Key] = course.imagePaths.map { LabImages.Key(path: $0) }
        return LabImages([LabImages.Source(path: course.path, keys: keys)], files: files)
    }

    /// The files next to a Markdown file, given its path as shown in messages.
    private func files(beside path: String) -> LabFiles {
        let file = LabPath.id(of: path) + ".md"
        let folder = folders.first { $0.path(file) == path && $0.bytes(file) != nil }
        // A relative path on disk can look like that of a bundled lab.
        guard let folder, !folder.isBundled || !FileManager.default.fileExists(atPath: path) else {
            return LabFiles(besideFile: path)
        }
        return folder.files(besideFile: file)
    }
}
