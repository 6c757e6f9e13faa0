import LabEngine

/// Why a file is not a usable pack.
enum PackProblem: Error, Equatable {
    case notZip, encrypted
    case damaged(String)
    case tooLarge, unpacksTooLarge, tooManyEntries, tooManyFiles, tooManyMarkdownFiles
    case outsideFolder(String)
    case link(String)
    case duplicate(String)
    case differsInCase(String, String)
    case invalidPath(String)
    case pathTooLong(String)
    case pathTooDeep(String)
    case noLabs
    case severalFolders(String, String)
    case invalidManifest
    case newerFormat(Int)
    case invalidName(String)

    var message: String {
        switch self {
        case .notZip: "It is not a zip file. Create a pack with shardlab pack."
        case .encrypted: "It is protected by a password. Unzip it, then run shardlab pack on the folder."
        case .damaged(let reason): "It cannot be unpacked: \(Self.shown(reason)). Copy or download it again."
        case .tooLarge: "It is larger than \(PackLimits.maxBytes >> 20) MiB. Split it, or use smaller files."
        case .unpacksTooLarge:
            "Its files exceed \(PackLimits.maxUnpackedBytes >> 20) MiB in total. Split it, or use smaller files."
        case .tooManyEntries: "It has more than \(PackLimits.maxEntries) entries. Create it with shardlab pack."
        case .tooManyFiles: "It has more than \(PackLimits.maxFiles) files. Split it into several packs."
        case .tooManyMarkdownFiles:
            "It has more than \(PackLimits.maxMarkdownFiles) Markdown files. Split it into several packs."
        case .outsideFolder(let path): "The path \(Self.quoted(path)) leaves its folder. Create it with shardlab pack."
        case .link(let path): "\(Self.quoted(path)) is a link or a special file. Replace it with a regular file."
        case .duplicate(let path): "It contains \(Self.quoted(path)) twice. Create it with shardlab pack."
        case .differsInCase(let first, let second):
            "\(Self.quoted(first)) and \(Self.quoted(second)) differ only in case. Rename one of them."
        case .invalidPath(let path):
            "\(Self.quoted(path)) is a hidden file, or has a backslash or control character in its name. Rename it."
        case .pathTooLong(let path):
            "The path \(Self.quoted(path)) is longer than \(PackLimits.maxPathBytes) bytes. Shorten it."
        case .pathTooDeep(let path):
            "The path \(Self.quoted(path)) has more than \(PackLimits.maxDepth) parts. Move the file up."
        case .noLabs: "It has no labs. Labs are named labs/topic/name.md."
        case .severalFolders(let first, let second):
            "It has labs in both \(Self.quoted(first)) and \(Self.quoted(second)). Create a separate pack for each."
        case .invalidManifest: "Its \(PackManifest.fileName) is missing or damaged. Create it with shardlab pack."
        case .newerFormat(let format):
            "It uses pack format \(format), and shardlab \(Release.version) reads up to format \(Pack.formatVersion). Update shardlab."
        case .invalidName(let name):
            "\(Self.quoted(name)) is not a valid pack name. Use up to \(PackLimits.maxNameBytes) lowercase letters, digits and hyphens."
        }
    }

    private static func quoted(_ text: String) -> String { "\"\(shown(text))\"" }

    /// Truncates a text, and replaces characters that a terminal would interpret.
    private static func shown(_ text: String) -> String {
        let maxLength = 100
        let scalars = text.unicodeScalars.prefix(maxLength).map { PackPaths.isPrintable(String($0)) ? $0 : "?" }
        return String(String.UnicodeScalarView(scalars)) + (text.unicodeScalars.count > maxLength ? "…" : "")
    }
}
