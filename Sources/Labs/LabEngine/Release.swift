package import LabFormat

/// A version of shardlab, and the behaviour under which it records work.
package struct Release: Sendable, Hashable {
    package let version: String
    package let behaviour: Int

    /// The version of this program.
    package static let version = "0.15.0"
    package static let current = Release(version: version, behaviour: Behaviour.current)

    /// Oldest first. Each has a folder of its name in `Tests/Support/Released`, and an archive of its labs.
    package static let earlier = [
        Release(version: "0.1.0", behaviour: 7),
        // A build between two releases; it reported its version as 0.1.0.
        Release(version: "0.1.0+202612230745", behaviour: 8),
        Release(version: "0.2.0", behaviour: 9),
        Release(version: "0.3.0", behaviour: 12),
        Release(version: "0.4.0", behaviour: 13),
        Release(version: "0.5.0", behaviour: 14),
        Release(version: "0.6.0", behaviour: 15),
        Release(version: "0.7.0", behaviour: 16),
        Release(version: "0.8.0", behaviour: 17),
        Release(version: "0.9.0", behaviour: 18),
        Release(version: "0.10.0", behaviour: 19),
        Release(version: "0.11.0", behaviour: 20),
        Release(version: "0.12.0", behaviour: 21),
        Release(version: "0.13.0", behaviour: 22),
        Release(version: "0.14.0", behaviour: 23),
    ]

    /// Oldest first.
    package static let all = earlier + [current]

    /// The name of the release with this behaviour, for messages: "shardlab 0.2.0".
    package static func name(withBehaviour behaviour: Int) -> String {
        if let release = all.last(where: { $0.behaviour == behaviour }) { return "shardlab \(release.version)" }
        return "an older shardlab (behaviour \(behaviour))"
    }
}

extension Lab {
    /// Nil unless the lab was written for a later release than this program.
    package var newerReleaseWarning: String? {
        let current = Release.version.split(separator: ".").compactMap { Int($0) }
        guard let release, current.lexicographicallyPrecedes(release) else { return nil }
        let version = release.map(String.init).joined(separator: ".")
        return "\(id) was written for shardlab \(version), and \(Release.version) may grade it differently"
    }
}
