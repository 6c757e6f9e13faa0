import LabFormat
import LabLibrary
import SystemIO

/// Turns images into data URLs, so that an author's SVG is never a document that a browser could open.
final class EmbeddedImages {
    /// The limit on embedded image data. Every use of an image is a copy, so a lab's own limits do not bound a page.
    static let maxBytes = 256 << 20

    private let limit: Int
    private var addresses: [String: String] = [:]
    private var usedBytes = 0

    init(limit: Int) {
        self.limit = limit
    }

    /// Nil beyond the limit.
    func embed(_ file: ImageFile) -> (address: String, info: ImageInfo)? {
        guard usedBytes <= limit, let address = addresses[file.name] ?? file.dataAddress() else { return nil }
        addresses[file.name] = address
        usedBytes += address.utf8.count
        return (address, file.info)
    }

    func checkLimit() throws {
        guard usedBytes > limit else { return }
        throw PlainError(
            "The images in this handout exceed \(limit >> 20) MiB. Make them smaller, or export single labs.")
    }
}
