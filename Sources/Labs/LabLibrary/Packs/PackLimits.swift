/// What a pack may contain. A plain zip file also counts the files around its labs folder towards size and entries.
package enum PackLimits {
    package static let maxBytes = 32 << 20
    package static let maxUnpackedBytes = 128 << 20
    package static let maxFiles = 2_000
    /// Labs, enhancement files and courses.
    package static let maxMarkdownFiles = 200
    /// Including folders and hidden files. A zip file from the Finder has up to four entries for each file.
    package static let maxEntries = 10_000
    /// The maximum number of components of a path in the labs folder.
    package static let maxDepth = 8
    package static let maxPathBytes = 240
    package static let maxNameBytes = 64
}
