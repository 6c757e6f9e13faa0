import Dispatch
package import SQLDatabase

/// The links that a server prints can end up in a log, so they end with its process, and after a day at the latest.
extension DataStore {
    private static let serverLinkSeconds = 24 * 60 * 60
    /// Names this process in its links, and in the lease that shows other servers that it is running.
    private static let serverName = "server " + Token.random()

    /// Returns the link's token.
    package func addServerLink(for person: PersonID, clock: Int64) throws(StoreError) -> String {
        try write { db in
            try db.execute(
                sql: "DELETE FROM link WHERE server IS NOT NULL AND created <= ?",
                arguments: [clock - Int64(Self.serverLinkSeconds)])
            let token = try Self.addLink(for: person, clock: clock, db)
            try db.execute(
                sql: "UPDATE link SET server = ? WHERE hash = ?", arguments: [Self.serverName, Token.hash(token)])
            return token
        }
    }

    /// While it runs, the other servers on the store also accept this server's links.
    package static var serverLinkJob: Job {
        Job(serverName) { lease in
            let cancelled = DispatchSemaphore(value: 0)
            lease.observe { [weak lease] in if lease?.isCancelled == true { cancelled.signal() } }
            _ = cancelled.wait(timeout: .now() + .seconds(serverLinkSeconds))
        }
    }

    /// An SQL condition on the table `link`, which is false for a server's link that has ended.
    package static func isLinkCurrent(_ db: Database) -> String {
        """
        (link.server IS NULL OR link.created > \(db.dialect.now) - \(serverLinkSeconds) AND (
            link.server = '\(serverName)' OR link.server IN (SELECT name FROM lease WHERE expires > \(db.dialect.now))))
        """
    }
}
