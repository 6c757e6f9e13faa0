import Foundation

/// A hidden folder in which an export writes its files, before it moves them into place.
package enum StagingFolder {
    private static let prefix: String = ".shardlab-export-"

    /// Calls `body` with a path in `folder`, and removes that afterwards. Ctrl-C takes effect only then, so that nothing
    /// is left to be published with the export. It also removes what a killed export has left.
    package static func use(in folder: String, _ body: (String) throws -> Void) rethrows {
        var signals = sigset_t()
        var previous = sigset_t()
        sigemptyset(&signals)
        for number in [SIGHUP, SIGINT, SIGTERM] { sigaddset(&signals, number) }
        pthread_sigmask(SIG_BLOCK, &signals, &previous)
        defer { pthread_sigmask(SIG_SETMASK, &previous, nil) }

        for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] where isAbandoned(name) {
            try? FileManager.default.removeItem(atPath: "\(folder)/\(name)")
        }
        let path = "\(folder)/\(prefix)\(getpid())"
        defer { try? FileManager.default.removeItem(atPath: path) }
        try body(path)
    }

    private static func isAbandoned(_ name: String) -> Bool {
        guard name.hasPrefix(prefix), let process = pid_t(name.dropFirst(prefix.count)), process > 0 else {
            return false
        }
        // In a container, every run can have the same process id.
        return process == getpid() || kill(process, 0) != 0 && errno == ESRCH
    }

    /// Whether a folder with these entries is empty or a fresh checkout, which is a common place to publish from.
    package static func isUnused(_ names: [String]) -> Bool {
        names.allSatisfy { $0.hasPrefix(".") || ["CNAME", "LICENSE", "README.md"].contains($0) }
    }
}
