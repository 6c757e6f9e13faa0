extension ImageProblem {
    private static let exportAgain = "Export or copy it again"
    private static let copyHere =
        "Copy the image into the folder of this file, and use a path such as `images/name.png`"

    /// The lint message and remedy for the image at `path`.
    func words(_ path: String, suggestion: String? = nil) -> (message: String, remedy: String) {
        let name = "`\(path.count > 80 ? path.prefix(77) + "..." : path[...])`"
        switch self {
        case .address where path.lowercased().hasPrefix("data:"):
            return ("Images cannot be embedded in the text", Self.copyHere)
        case .address: return ("\(name) is a URL, and external images are not loaded", Self.copyHere)
        case .file where path.isEmpty: return ("The image has no path", Self.copyHere)
        case .file(.outsideFolder) where LabFiles.normalized(path) != nil:
            return ("\(name) points outside the folder of this file through a symbolic link", Self.copyHere)
        case .file(.outsideFolder): return ("\(name) is outside the folder of this file", Self.copyHere)
        case .file(.missing): return ("The image \(name) does not exist", Self.remedy(forMissing: path, suggestion))
        case .file(.unreadable): return ("Cannot read \(name)", "Check that it is a file, and that it is readable")
        case .file(.tooLarge(let bytes)):
            let tenths = (bytes * 10 + (1 << 20) - 1) >> 20
            return (
                "\(name) is \(tenths / 10).\(tenths % 10) MiB, and the limit is \(LabImage.maxBytes >> 20) MiB",
                "Scale it down, or save a photo as JPEG"
            )
        case .empty: return ("\(name) is empty", Self.exportAgain)
        case .otherFormat(let kind):
            return ("\(name) is \(kind ?? "not a supported image")", "Use a PNG, JPEG or SVG file")
        case .largeFilePointer: return ("\(name) is a Git LFS pointer, not the image", "Run `git lfs pull`")
        case .truncated: return ("\(name) is incomplete", Self.exportAgain)
        case .damaged: return ("\(name) is damaged", Self.exportAgain)
        case .tooManyPixels(let width, let height):
            return (
                "\(name) is \(width) x \(height) pixels",
                "Scale it down to at most \(LabImage.maxPixels / 1_000_000) megapixels and \(LabImage.maxSidePixels) "
                    + "pixels per side"
            )
        case .tooMany: return ("This file has more than \(LabImage.maxCount) different images", "Split it")
        case .tooLargeTogether:
            return (
                "The images of this file exceed \(LabImage.maxTotalBytes >> 20) MiB in total",
                "Scale the largest ones down"
            )
        case .invalidSVG(let reason, let remedy): return ("\(name) \(reason)", remedy)
        }
    }

    private static func remedy(forMissing path: String, _ suggestion: String?) -> String {
        let hint: String? =
            if path.contains("\\") {
                "Separate folders with `/`"
            } else if path.contains("${") {
                "Variables are not replaced in a path"
            } else if suggestion?.lowercased() == path.lowercased() {
                "File names are case-sensitive"
            } else {
                nil
            }
        guard let suggestion else { return hint ?? "Write its path relative to this file" }
        return (hint.map { $0 + ". " } ?? "") + "Did you mean `\(LabImage.destination(of: suggestion))`?"
    }
}

extension SVGRemoval {
    func words(_ path: String) -> (message: String, remedy: String) {
        let place = "at `\(path):\(line)`"
        switch kind {
        case .script: return ("The script \(place) does not run", "Remove it")
        case .eventAttribute: return ("The event attribute `\(name)` \(place) does not run", "Remove it")
        case .externalReference:
            return (
                "`\(name)` \(place) refers to another file, which is not loaded",
                "Export the SVG with its images, fonts and styles embedded"
            )
        case .element: return ("The element `\(name)` \(place) is not shown", "Remove it, or export the image as PNG")
        }
    }
}
