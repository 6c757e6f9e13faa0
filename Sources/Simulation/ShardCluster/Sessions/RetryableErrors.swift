package import BSON

/// Error codes after which a client retries the same command.
package enum RetryableErrors {
    /// Retried once by every driver: HostUnreachable, HostNotFound, NetworkTimeout, ShutdownInProgress,
    /// PrimarySteppedDown, ExceededTimeLimit, SocketException, NotWritablePrimary, InterruptedAtShutdown,
    /// InterruptedDueToReplStateChange, NotPrimaryNoSecondaryOk, NotPrimaryOrSecondary.
    ///
    /// Source: the drivers' specifications of retryable writes and of retryable reads.
    package static let driverCodes: Set<Int32> = [
        6, 7, 89, 91, 189, 262, 9_001, 10_107, 11_600, 11_602, 13_435, 13_436,
    ]

    /// `driverCodes` plus FailedToSatisfyReadPreference, which means that a router found no primary in time. Drivers
    /// report that error, but clients that must complete their writes, such as loads, retry until there is a primary.
    package static let persistentClientCodes = driverCodes.union([133])

    /// Whether a driver retries after this reply, because of its error or its write concern error.
    package static func ask(for reply: BSONDocument) -> Bool {
        let error = reply["ok"]?.truthy == true ? reply["writeConcernError"]?.document : reply
        guard let code = error?["code"]?.int64.flatMap(Int32.init(exactly:)) else { return false }
        return driverCodes.contains(code)
    }
}
