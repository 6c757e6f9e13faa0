import Foundation
import Wording

extension LabFiles {
    /// The file that a missing path probably means: one that differs in case, separators, folder or extension, or by a
    /// typo.
    package func suggestion(for path: String) -> String? {
        Self.suggestion(for: path, in: listing())
    }

    static func suggestion(for path: String, in listing: [String]) -> String? {
        let files = listing.filter { $0 != path && (path.hasSuffix(".md") || !$0.hasSuffix(".md")) }
        let wanted = path.replacingOccurrences(of: "\\", with: "/").lowercased()
        let lowered = files.map { $0.lowercased() }
        let (names, wantedName) = (lowered.map(name), name(wanted))
        let stems = names.map(stem)
        let index: Int? =
            lowered.firstIndex(of: wanted) ?? names.firstIndex(of: wantedName) ?? stems.firstIndex(of: stem(wantedName))
            ?? nearest(stem(wantedName), in: stems).flatMap(stems.firstIndex)
        return index.map { files[$0] }
    }

    private static func name(_ path: String) -> String {
        String(decoding: path.utf8.split(separator: Byte.slash).last.map(Array.init) ?? [], as: UTF8.self)
    }

    private static func stem(_ name: String) -> String {
        name.lastIndex(of: ".").map { String(name[..<$0]) } ?? name
    }
}
