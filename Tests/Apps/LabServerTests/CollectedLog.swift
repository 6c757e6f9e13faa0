import Logging
import Synchronization

@testable import LabServer

/// Collects the errors that a site logs.
struct CollectedLog: LogHandler {
    private final class Messages: Sendable {
        let all = Mutex<[String]>([])
    }

    var logLevel = LogSettings().level
    var metadata: Logger.Metadata = [:]
    private let collected = Messages()

    var messages: [String] { collected.all.withLock { $0 } }

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        collected.all.withLock { $0.append(event.message.description) }
    }
}
