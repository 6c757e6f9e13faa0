import Foundation

/// What a page needs to know about an image before it has loaded.
package struct ImageInfo: Sendable, Hashable {
    package enum Format: String, Sendable, Hashable {
        case png
        case jpeg = "jpg"
        case svg

        package var mediaType: String {
            switch self {
            case .png: "image/png"
            case .jpeg: "image/jpeg"
            case .svg: "image/svg+xml"
            }
        }
    }

    package let format: Format
    /// In CSS pixels, after any rotation by the Exif orientation.
    package let width: Int
    package let height: Int
    /// Whether it is an SVG that adapts to a dark colour scheme.
    package var hasDarkStyles = false
}

/// A checked PNG, JPEG or SVG file.
package struct LabImage: Sendable {
    package static let maxBytes = 5 << 20
    static let maxSidePixels = 16_000
    /// A browser needs four bytes of memory per pixel.
    static let maxPixels = 25_000_000
    /// The limits for all images of one Markdown file.
    static let maxCount = 100
    static let maxTotalBytes = 25 << 20

    package let info: ImageInfo
    /// An SVG is rewritten without scripts and external references, so it is also safe to open as a file.
    package let bytes: [UInt8]
    /// What was left out of an SVG; the first of each kind.
    var removals: [SVGRemoval] = []

    package static func read(path: String, in files: LabFiles) -> Result<LabImage, ImageProblem> {
        files.read(path, maxBytes: maxBytes).mapError(ImageProblem.file).flatMap(check)
    }

    /// Recognises the format by the content, whatever the file's name. Linear in the size.
    package static func check(_ bytes: [UInt8]) -> Result<LabImage, ImageProblem> {
        let image: LabImage
        do throws(ImageProblem) {
            if bytes.starts(with: PNGReader.signature.prefix(4)) {
                image = LabImage(info: try PNGReader.info(of: bytes), bytes: bytes)
            } else if bytes.starts(with: JPEGReader.signature) {
                image = LabImage(info: try JPEGReader.info(of: bytes), bytes: bytes)
            } else if let text = try XMLText.utf8(of: bytes) {
                image = try SVGCleaner.image(of: text)
            } else {
                throw ImageProblem(unknown: bytes)
            }
        } catch {
            return .failure(error)
        }
        let (width, height) = (image.info.width, image.info.height)
        guard max(width, height) <= maxSidePixels, width * height <= maxPixels || image.info.format == .svg else {
            return .failure(.tooManyPixels(width: width, height: height))
        }
        return .success(image)
    }

    /// The file's normalised path; nil for a URL, and for a path that leaves the folder.
    ///
    /// Drops a query or fragment, such as GitHub's `?raw=true`.
    package static func path(of destination: String) -> String? {
        guard !isAddress(destination) else { return nil }
        let bytes = destination.utf8.prefix { $0 != UInt8(ascii: "?") && $0 != Byte.hash }
        let path = String(decoding: bytes, as: UTF8.self)
        return LabFiles.normalized(path.removingPercentEncoding ?? path)
    }

    /// How a path is written in Markdown.
    static func destination(of path: String) -> String {
        let escapes: [Character: String] = [" ": "%20", "#": "%23", "%": "%25", "?": "%3F"]
        return path.map { escapes[$0] ?? String($0) }.joined()
    }

    static func problem(withoutPath destination: String) -> ImageProblem {
        isAddress(destination) ? .address : .file(.outsideFolder)
    }

    /// Whether it has a scheme or a host. A single letter before the colon is a drive on Windows.
    private static func isAddress(_ destination: String) -> Bool {
        let scheme = destination.utf8.prefix { (0x61...0x7A).contains($0 | 0x20) }
        return destination.hasPrefix("//")
            || (scheme.count > 1 && destination.utf8.dropFirst(scheme.count).first == UInt8(ascii: ":"))
    }
}
