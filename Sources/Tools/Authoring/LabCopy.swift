import Foundation
import LabEngine
import LabFormat
package import LabLibrary
import SystemIO

/// Copies a lab for `shardlab new --from`. Enhancements and other labs are referred to, and not copied.
package enum LabCopy {
    /// Creates `topic/name.md` and the files that it uses in a labs folder, and returns its path.
    package static func create(_ id: String, in folder: String, from original: String, library: LabSearchPath)
        throws(AuthoringError) -> String
    {
        let copy = try NewDocument(id, in: folder)
        guard !copy.isCourse else { throw .cannotCopyCourse }
        let library = library.replacingOwn(with: copy.labs)
        if library.folder(ofCourse: original) != nil { throw .cannotCopyCourse }
        guard let source = library.folder(ofLab: original) else { throw .library(library.unknownLab(original)) }
        let texts = try fromLibrary(library.texts(ofLab: original, in: source))
        let lab = try fromLibrary(PlayableLab.edition(texts)).lab
        let files = source.files(besideFile: original)
        var attachments: [String: [UInt8]] = [:]
        // Lint reports an image that is missing in the original for the copy too.
        for path in (lab.imagePaths + lab.attachedFiles.map(\.path)).compactMap(LabFiles.normalized) {
            attachments[path] = try? files.read(path, maxBytes: AttachedFile.maxBytes).get()
        }
        return try copy.write(relinked(texts.lab, of: lab, to: copy), attachments: attachments)
    }

    /// Rewrites relative links and link definitions, so that they keep their targets. Links to the lab lead to the copy.
    private static func relinked(_ text: String, of lab: Lab, to copy: NewDocument) -> String {
        let topic = String(lab.id.prefix { $0 != "/" })
        let linked = Set(lab.linkedFiles)
        return text.replacing(/(\][(:]\s*<?)([^\n()<>#"\]]+)\.md/) { match -> String in
            let (whole, opening, path) = match.output
            let target = LabFiles.normalized("\(topic)/\(path.removingPercentEncoding ?? String(path))") ?? ""
            if target == lab.id { return "\(opening)\(copy.name).md" }
            guard topic != copy.topic, linked.contains(target), !path.hasPrefix("../") else { return String(whole) }
            return "\(opening)../\(topic)/\(path.trimmingPrefix("./")).md"
        }
    }
}
