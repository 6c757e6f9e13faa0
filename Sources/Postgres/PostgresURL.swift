import Foundation

/// A connection URL such as `postgres://shardlab:secret@db.example.org/shardlab`. It is printed without its password.
package struct PostgresURL: Sendable, Hashable, CustomStringConvertible, CustomReflectable {
    /// Only for libpq, and for the environment of a child process.
    package let textWithPassword: String

    /// Nil unless it starts with `postgres://` or `postgresql://`.
    package init?(_ text: String) {
        guard text.hasPrefix("postgres://") || text.hasPrefix("postgresql://") else { return nil }
        textWithPassword = text
    }

    /// Without the password and the parameters, which may contain one too.
    package var description: String {
        let scheme: Substring = textWithPassword.prefix { $0 != ":" }
        var rest: Substring = textWithPassword.dropFirst(scheme.count + 3)
        var user = ""
        if let end = rest.lastIndex(of: "@") {
            user = rest[..<end].prefix { !":/?".contains($0) } + "@"
            rest = rest[rest.index(after: end)...]
        }
        return "\(scheme)://\(user)\(rest.prefix { $0 != "?" })"
    }

    package var customMirror: Mirror { Mirror(self, children: [:]) }
}
