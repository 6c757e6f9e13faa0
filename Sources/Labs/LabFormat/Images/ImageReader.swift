/// Reads the images of one Markdown file, up to the limits on their number and total size.
package struct ImageReader {
    private let files: LabFiles
    private var count = 0
    private var totalBytes = 0

    package init(_ files: LabFiles) {
        self.files = files
    }

    /// Call it once for each normalised path.
    package mutating func read(_ path: String) -> Result<LabImage, ImageProblem> {
        count += 1
        guard count <= LabImage.maxCount else { return .failure(.tooMany) }
        guard totalBytes <= LabImage.maxTotalBytes else { return .failure(.tooLargeTogether) }
        return files.read(path, maxBytes: LabImage.maxBytes).mapError(ImageProblem.file).flatMap { bytes in
            totalBytes += bytes.count
            return totalBytes <= LabImage.maxTotalBytes ? LabImage.check(bytes) : .failure(.tooLargeTogether)
        }
    }
}
