import Foundation
package import Logging
import Synchronization
import SystemIO

/// What a server and its workers write to standard error.
package struct LogSettings: Sendable {
    package enum Level: String, Sendable, CaseIterable {
        case error, warning, info, debug
    }

    package enum Format: String, Sendable, CaseIterable {
        case text, json
    }

    fileprivate static let current = Mutex(LogSettings())

    let level: Logger.Level
    let format: Format

    package init(level: Level? = nil, format: Format? = nil) {
        self.level = level.flatMap { Logger.Level(rawValue: $0.rawValue) } ?? .warning
        self.format = format ?? .text
    }

    /// Call this before anything is logged and before threads start. Child processes inherit the settings.
    package func apply() {
        Self.current.withLock { $0 = self }
        setenv(EnvironmentVariable.logLevel.rawValue, level.rawValue, 1)
        setenv(EnvironmentVariable.logFormat.rawValue, format.rawValue, 1)
    }
}

/// The log, for the command that starts a server.
package enum ServerLog {
    package static func warning(_ message: String) { Logger.server.warning("\(message)") }
    package static func error(_ message: String) { Logger.server.error("\(message)") }
}

extension Logger {
    /// Writes to standard error, in the server and in its workers.
    package static let server: Logger = {
        let settings: LogSettings = LogSettings.current.withLock { $0 }
        return Logger(label: "shardlab") { _ in StandardErrorLog(logLevel: settings.level, format: settings.format) }
    }()
}

private struct StandardErrorLog: LogHandler {
    var logLevel: Logger.Level
    let format: LogSettings.Format
    var metadata: Logger.Metadata = [:]

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        var fields: Logger.Metadata = metadata.merging(event.metadata ?? [:]) { $1 }
        if let error = event.error { fields["error"] = "\(error)" }
        let line = LogLine(time: Date(), level: event.level, message: event.message.description, metadata: fields)
        // One write for each line, because the workers share the descriptor.
        let bytes: [UInt8] = line.bytes(as: format)
        while write(STDERR_FILENO, bytes, bytes.count) < 0, errno == EINTR {}
    }
}
