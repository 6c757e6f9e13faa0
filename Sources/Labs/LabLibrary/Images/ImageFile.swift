import BSON
import Foundation
import Hashing
package import LabFormat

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
