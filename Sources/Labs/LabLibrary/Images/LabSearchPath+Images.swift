import Foundation
package import LabEngine
package import LabFormat

extension LabSearchPath {
    /// Reads and checks the images of a lab that was found in this search path, or given as a file.
    ///
    /// - Parameter known: an earlier result for this lab, which is returned if none of its images has changed.
    package func images(of texts: LogicTexts, known: LabImages? = nil) -> LabImages {
        let paths: [String] = LogicTexts.parsedLab(text: texts.lab, path: texts.path).lab?.imagePaths ?? []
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
