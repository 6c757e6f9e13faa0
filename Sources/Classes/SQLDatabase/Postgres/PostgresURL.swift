/// A connection URL such as `postgres://shardlab:secret@db.example.org/shardlab`. It is printed without its password.
package struct PostgresURL: Sendable, Hashable, CustomStringConvertible, CustomReflectable {
    /// Only for libpq, and for the environment of a child process.
    package let textWithPassword: String

    /// Nil unless it starts with `postgres://` or `postgresql://`.
    package init?(_ text: String) {
        guard text.hasPrefix("postgres://") || text.hasPrefix("postgresql://") else { return nil }
        textWithPassword = text
    }

    /// Omits the password and the parameters, which may contain one too. A malformed URL shows only the scheme.
    package var description: String {
        let text: String? = textWithoutPassword.map {
            String(String.UnicodeScalarView($0.unicodeScalars.prefix { $0 != "?" }))
        }
        guard let text, !text.unicodeScalars.contains("=") else { return "postgres://\u{2026}" }
        return text
    }

    /// Whether the URL can be passed to libpq without the risk that an error quotes part of the password.
    var isSafeToOpen: Bool { isWellFormed && !description.hasSuffix("//\u{2026}") }

    package var customMirror: Mirror { Mirror(self, children: [:]) }
}
