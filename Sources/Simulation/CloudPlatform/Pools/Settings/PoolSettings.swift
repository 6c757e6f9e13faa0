import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// A driver's settings for pools and server monitoring, with the drivers' defaults.
///
/// Source: the drivers' specifications of connection monitoring and pooling, of server discovery and monitoring, of server
/// selection, and of client-side operation timeouts.
package struct PoolSettings: Sendable, Hashable {
    package var maxPoolSize = 100
    var minPoolSize = 0
    /// Connections that one pool establishes at once.
    var maxConnecting = 2
    /// 0: a connection may be idle forever.
    var maxIdleTime: Micros = 0
    /// How long a request waits for a connection; 0 means no timeout.
    var waitQueueTimeout: Micros = 0
    var serverSelectionTimeout: Micros = defaultSelectionTimeout
    /// How long the driver waits for an answer; 0 means no timeout.
    var socketTimeout: Micros = 0
    /// The time for a whole request, retries included; 0 means no timeout. It replaces the wait queue's and the socket's.
    var timeout: Micros = 0
    var heartbeatFrequency: Micros = .seconds(10)
    /// How much a member's round-trip time may exceed that of the nearest suitable member.
    var localThreshold = ReadPreference.localThreshold

    static let defaultSelectionTimeout: Micros = .seconds(30)
    /// The largest pool size here. Real drivers are limited only by memory.
    static let sizeLimit: Int64 = 1_000
    /// The interval between server checks while a request waits for a server: the drivers' minHeartbeatFrequencyMS.
    static let minHeartbeatInterval: Micros = .milliseconds(500)

    /// - Parameter available: the size to use for `maxPoolSize: 0`, which means unlimited in drivers.
    /// - Throws: BadValue (2), TypeMismatch (14).
    init(_ options: Options, available: Int = .max) throws(CommandError) {
        if let size = try options.integer("maxPoolSize") {
            maxPoolSize = size == 0 ? min(available, Int(Self.sizeLimit)) : Int(size)
        }
        if let size = try options.integer("minPoolSize") { minPoolSize = Int(size) }
        if let count = try options.integer("maxConnecting") { maxConnecting = Int(count) }
        func span(_ name: String) throws(CommandError) -> Micros? {
            try options.integer(name).map { .milliseconds($0) }
        }
        maxIdleTime = try span("maxIdleTimeMS") ?? maxIdleTime
        waitQueueTimeout = try span("waitQueueTimeoutMS") ?? waitQueueTimeout
        serverSelectionTimeout = try span("serverSelectionTimeoutMS") ?? serverSelectionTimeout
        socketTimeout = try span("socketTimeoutMS") ?? socketTimeout
        if let limit = try span("timeoutMS") { (timeout, waitQueueTimeout, socketTimeout) = (limit, 0, 0) }
        heartbeatFrequency = try span("heartbeatFrequencyMS") ?? heartbeatFrequency
        localThreshold = try span("localThresholdMS") ?? localThreshold
        guard minPoolSize <= maxPoolSize else {
            throw .badValue(
                "\(options.owner): minPoolSize (\(minPoolSize)) is greater than maxPoolSize (\(maxPoolSize)). Lower one or raise the other."
            )
        }
    }
}
