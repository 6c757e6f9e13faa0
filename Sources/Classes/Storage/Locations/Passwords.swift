import Foundation
import SQLDatabase
import Synchronization

/// Removes database passwords from the arguments before they are parsed, so that no message can repeat one.
package enum Passwords {
    /// The original arguments, keyed by the text that replaced them.
    private static let originals = Mutex<[String: String]>([:])

    /// The arguments without passwords. From now on, `ps` shows them like this too.
    package static func removeFromArguments() -> [String] {
        let typed: [String] = CommandLine.arguments
        return typed.indices.dropFirst().map { index in
            let shown: String = removing(from: typed[index])
            if shown != typed[index], let stored = CommandLine.unsafeArgv[index] {
                strncpy(stored, shown, strlen(stored))
            }
            return shown
        }
    }

    /// Nil unless `text` has replaced something that may contain a password.
    package static func original(of text: String) -> String? { originals.withLock { $0[text] } }

    private static func removing(from argument: String) -> String {
        let name: Substring = argument.prefix { $0 == "-" || $0.isLetter }
        let option: String = name.hasPrefix("-") && argument.hasPrefix(name + "=") ? name + "=" : ""
        let value = String(argument.dropFirst(option.count))
        guard let shown = PostgresURL(value)?.textWithoutPassword ?? placeholder(for: value), shown != value else {
            return argument
        }
        originals.withLock { $0[shown] = value }
        return option + shown
    }

    /// For a malformed URL, one with a misspelt scheme, or libpq's `host=… password=…`. Nil for any other text.
    private static func placeholder(for value: String) -> String? {
        let text: String = value.lowercased()
        let scheme: Substring = text.prefix(while: \.isLetter)
        guard !text.hasPrefix("http://"), !text.hasPrefix("https://") else { return nil }
        let afterScheme: Substring = text.firstRange(of: ":/").map { text[$0.upperBound...] } ?? ""
        let hasPassword: Bool =
            afterScheme.utf8.drop { $0 != UInt8(ascii: ":") }.contains(UInt8(ascii: "@"))
            || ["postgres://", "postgresql://"].contains { text.contains($0) }
            || text.contains("password=") && ["://", "host=", "dbname=", "user="].contains { text.contains($0) }
        guard hasPassword else { return nil }
        return text.hasPrefix(scheme + "://") ? scheme + "://***" : "***"
    }
}
