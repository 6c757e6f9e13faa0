/// An absolute path on a simulated host.
package struct HostPath: Sendable, Hashable {
    package let host: String
    package let path: String

    package static let home: String = "/home/learner"

    /// Resolves `.`, `..`, `~` and a path relative to `directory`.
    package init(_ path: String, on host: String, from directory: String = "/") {
        let expanded = path == "~" || path.hasPrefix("~/") ? Self.home + path.dropFirst() : path
        var parts: [Substring] = []
        for part in (expanded.hasPrefix("/") ? expanded : directory + "/" + expanded).split(separator: "/") {
            if part == ".." { _ = parts.popLast() } else if part != "." { parts.append(part) }
        }
        self.host = host
        self.path = "/" + parts.joined(separator: "/")
    }

    /// The directory of a named Docker volume.
    package static func volume(_ name: String) -> HostPath {
        HostPath("/var/lib/docker/volumes/" + name, on: ServerRegistry.localhost)
    }

    package var name: String { String(path.split(separator: "/").last ?? "") }
    package var parent: HostPath { appending("..") }

    package func appending(_ name: String) -> HostPath { HostPath(path + "/" + name, on: host) }

    /// Whether `other` is this path or lies below it.
    func contains(_ other: HostPath) -> Bool {
        guard other.path.hasPrefix(path), host == other.host else { return false }
        return path == "/" || [nil, UInt8(ascii: "/")].contains(other.path.utf8.dropFirst(path.utf8.count).first)
    }

    /// The rest of the path after a directory that contains it.
    func relative(to directory: HostPath) -> String { String(path.dropFirst(directory.path.count)) }
}
