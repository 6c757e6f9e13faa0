import Foundation
package import SQLDatabase
import Synchronization
package import SystemIO

/// Reads an argument that names a database: a URL, or `env:NAME` for the URL in an environment variable.
///
/// Its errors never quote the text, which may contain a password.
package enum StoreArgument {
    private static let example = "postgres://user@host/database"
    /// Caches the URLs with their passwords, so that a password is asked for only once.
    private static let completed = Mutex<[PostgresURL: PostgresURL]>([:])

    /// Whether the variable `SHARDLAB_STORE` is set and not empty.
    package static var isInEnvironment: Bool { EnvironmentVariable.store.value != nil }

    /// The URL of `SHARDLAB_STORE`.
    package static func environmentURL() throws(PlainError) -> PostgresURL? {
        guard let text = EnvironmentVariable.store.value else { return nil }
        return completing(try parsed(text, from: StoreLocation.variable))
    }

    /// - Parameter option: What to call the argument in an error.
    package static func url(_ text: String, option: String) throws(PlainError) -> PostgresURL {
        completing(try check(text, option: option))
    }

    /// Parses and validates the argument without connecting or asking for a password.
    @discardableResult
    package static func check(_ text: String, option: String) throws(PlainError) -> PostgresURL {
        guard text.hasPrefix(StoreLocation.variablePrefix) else {
            return try parsed(Passwords.original(of: text) ?? text, from: option)
        }
        let name = String(text.dropFirst(StoreLocation.variablePrefix.count))
        guard !name.isEmpty, name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }) else {
            throw PlainError(
                "\(option) needs the name of a variable after env:, such as env:\(StoreLocation.variable).")
        }
        guard let value = EnvironmentVariable.value(named: name) else {
            throw PlainError("The environment variable \(name) is not set.")
        }
        return try parsed(value, from: name)
    }

    /// Reads an argument that can be a database or a data folder.
    package static func location(_ text: String, option: String) throws(PlainError) -> StoreLocation {
        namesDatabase(text) ? .postgres(try url(text, option: option)) : .folder(text)
    }

    /// Reads the source or the destination of a copy, which can also be named by its progress file.
    package static func copyLocation(_ text: String, role: String) throws(PlainError) -> StoreLocation {
        let location: StoreLocation = try Self.location(text, option: role)
        guard case .folder = location else { return location }
        if (text as NSString).lastPathComponent == DataStore.fileName {
            let folder: String = (text as NSString).deletingLastPathComponent
            return .folder(folder.isEmpty ? "." : folder)
        }
        // A URL with a typo must not become a folder.
        let isLikeURL: Bool = FileFacts(text) == nil && (text.contains(":/") || text.drop { $0 != ":" }.contains("@"))
        guard !text.isEmpty, !isLikeURL else {
            throw PlainError("\(role) must be a folder, or a URL such as \(example).")
        }
        return location
    }

    /// Whether an argument that can also be a path is meant to be a database URL, even if it is malformed.
    package static func namesDatabase(_ text: String) -> Bool {
        if PostgresURL(text) != nil || Passwords.original(of: text) != nil { return true }
        return text.hasPrefix(StoreLocation.variablePrefix) && FileFacts(text) == nil
    }

    private static func parsed(_ text: String, from source: String) throws(PlainError) -> PostgresURL {
        guard let url = PostgresURL(text) else { throw PlainError("\(source) must be a URL such as \(example).") }
        guard url.isWellFormed else {
            throw PlainError(
                "\(source) is not a valid URL such as \(example). Percent-encode @, /, ? and % in a user name or password."
            )
        }
        return url
    }

    private static func completing(_ url: PostgresURL) -> PostgresURL {
        completed.withLock { known in
            if known[url] == nil { known[url] = askingForPassword(url) }
            return known[url] ?? url
        }
    }

    /// At a terminal, a missing password is asked for, as psql does. Suggested commands rely on this.
    private static func askingForPassword(_ url: PostgresURL) -> PostgresURL {
        guard url.textWithoutPassword == url.textWithPassword, isatty(STDIN_FILENO) == 1, isatty(STDERR_FILENO) == 1
        else { return url }
        do throws(StoreError) {
            _ = try StoreLocation.postgres(url).hasStore()
            return url
        } catch {
            guard error.description.contains(PostgresError.missingPassword),
                let typed = getpass("Password for \(url): ")
            else { return url }
            return url.with(password: String(cString: typed)) ?? url
        }
    }
}
