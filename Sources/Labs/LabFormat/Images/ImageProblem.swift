/// Why an image cannot be shown.
package enum ImageProblem: Error, Sendable, Hashable {
    /// A web or data URL instead of a path.
    case address
    case file(LabFiles.Problem)
    case empty
    /// The payload names the format if it is known, such as "a GIF image".
    case otherFormat(String?)
    /// A text that stands in for a file that Git LFS has not downloaded.
    case largeFilePointer
    case truncated
    case damaged
    case tooManyPixels(width: Int, height: Int)
    /// The images of one Markdown file exceed the limit on their number or total size.
    case tooMany
    case tooLargeTogether
    /// `reason` follows the file's name.
    case invalidSVG(reason: String, remedy: String)

    private static let signatures: [(offset: Int, bytes: [UInt8], name: String)] = [
        (0, Array("GIF8".utf8), "a GIF image"), (8, Array("WEBP".utf8), "a WebP image"),
        (4, Array("ftypavi".utf8), "an AVIF image"), (4, Array("ftyphei".utf8), "a HEIC image"),
        (4, Array("ftyp".utf8), "a video"), (0, Array("%PDF".utf8), "a PDF document"),
        (0, Array("BM".utf8), "a BMP image"), (0, Array("II*\0".utf8), "a TIFF image"),
        (0, Array("MM\0*".utf8), "a TIFF image"), (0, [0x1F, 0x8B], "compressed with gzip"),
    ]

    /// Classifies a file that is in none of the supported formats.
    init(unknown bytes: [UInt8]) {
        if bytes.isEmpty {
            self = .empty
        } else if bytes.starts(with: "version https://git-lfs".utf8) {
            self = .largeFilePointer
        } else {
            self = .otherFormat(Self.signatures.first { bytes.dropFirst($0.offset).starts(with: $0.bytes) }?.name)
        }
    }
}
