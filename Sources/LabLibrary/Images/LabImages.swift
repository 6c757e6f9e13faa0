import Foundation
package import LabEngine
package import LabFormat

/// The images that a lab and its enhancements, or a course, name. Those that cannot be shown are left out.
package struct LabImages: Sendable {
    private struct Key: Hashable {
        let path: String
        let enhancement: String?
    }

    /// The paths that a lab, a course or one enhancement names.
    fileprivate typealias Part = (enhancement: String?, paths: [String])

    private var found: [Key: ImageFile] = [:]
    /// The files on disk that were named, whether they exist or not.
    package private(set) var diskPaths: [String] = []

    package init() {}

    /// Each content once, sorted by name.
    package var files: [ImageFile] {
        Dictionary(found.values.map { ($0.name, $0) }) { first, _ in first }.values.sorted { $0.name < $1.name }
    }

    /// The image for a destination in the text of the lab or course, or of the enhancement with this id.
    package func file(_ destination: String, enhancement: String? = nil) -> ImageFile? {
        LabImage.path(of: destination).flatMap { found[Key(path: $0, enhancement: enhancement)] }
    }

    /// Adds the images of one Markdown file.
    fileprivate mutating func add(_ parts: [Part], in files: LabFiles) {
        var reader = ImageReader(files)
        var read: [String: ImageFile] = [:]
        for path in Set(parts.flatMap(\.paths)).sorted() {
            if let onDisk = files.diskPath(of: path) { diskPaths.append(onDisk) }
            if case .success(let image) = reader.read(path) { read[path] = ImageFile(image, path: path, in: files) }
        }
        for part in parts {
            for path in part.paths {
                let key = Key(path: path, enhancement: part.enhancement)
                found[key] = found[key] ?? read[path]
            }
        }
    }
}

extension LabSearchPath {
    /// Reads and checks the images of a lab that was found in this search path, or given as a file.
    package func images(of texts: LogicTexts) -> LabImages {
        var images = LabImages()
        if let paths = parseLab(text: texts.lab, path: texts.path).lab?.imagePaths, !paths.isEmpty {
            images.add([(nil, paths)], in: files(beside: texts.path))
        }
        for text in texts.enhancements {
            let file = parseEnhancements(bytes: Array(text.text.utf8), path: text.path).file
            let parts: [LabImages.Part] = (file?.enhancements ?? []).map { ($0.id, $0.imagePaths) }
            images.add(parts, in: files(beside: text.path))
        }
        return images
    }

    package func images(of course: Course) -> LabImages {
        var images = LabImages()
        images.add([(nil, course.imagePaths)], in: files(beside: course.path))
        return images
    }

    /// The files next to a Markdown file, by the path that messages call it.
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
