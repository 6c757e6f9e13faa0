import SystemIO

/// The rules for the paths in a pack's labs folder. They let a pack be unpacked on any file system.
enum PackPaths {
    static func check(_ paths: [String]) throws(PackProblem) {
        guard paths.count <= PackLimits.maxFiles else { throw .tooManyFiles }
        var markdownFiles = 0
        // Files and their folders, by their lowercase paths.
        var seen: [String: (path: String, isFile: Bool)] = [:]
        for path in paths {
            let parts = try parts(of: path)
            if parts.count == 2, path.hasSuffix(".md") { markdownFiles += 1 }
            for count in 1...parts.count {
                let (prefix, isFile) = (parts.prefix(count).joined(separator: "/"), count == parts.count)
                guard let other = seen.updateValue((prefix, isFile), forKey: prefix.lowercased()) else { continue }
                guard other.path == prefix else { throw .differsInCase(other.path, prefix) }
                if isFile || other.isFile { throw .duplicate(prefix) }
            }
        }
        guard markdownFiles <= PackLimits.maxMarkdownFiles else { throw .tooManyMarkdownFiles }
    }

    private static func parts(of path: String) throws(PackProblem) -> [String] {
        guard path.utf8.count <= PackLimits.maxPathBytes else { throw .pathTooLong(path) }
        let parts = path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        guard !parts.contains(where: { $0.isEmpty || $0 == ".." }) else { throw .outsideFolder(path) }
        guard parts.count <= PackLimits.maxDepth else { throw .pathTooDeep(path) }
        guard isPrintable(path), !path.utf8.contains(UInt8(ascii: "\\")), !EntryName.isHidden(path),
            !parts.contains(where: { $0.utf8.first == UInt8(ascii: ".") })
        else { throw .invalidPath(path) }
        return parts
    }

    static func isPrintable(_ text: String) -> Bool {
        text.unicodeScalars.allSatisfy { $0.properties.generalCategory != .control && !$0.properties.isBidiControl }
    }
}
