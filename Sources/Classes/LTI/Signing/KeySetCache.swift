package import SystemIO

/// The public keys of platforms. Launches that need the same key set at the same time share one request.
package actor KeySetCache {
    package typealias Fetch = @Sendable (LearningPlatform) async throws -> JSON

    private struct Entry {
        var keys: [JSON] = []
        var fetched: Int64 = 0
        /// When the latest requests started, oldest first.
        var requests: [Int64] = []
        var running: Task<Void, Never>?
        var failure: (any Error)?
    }

    /// After this time a key set is fetched again, so that a withdrawn key stops working.
    static let freshSeconds: Int64 = 60 * 60
    /// How long a cached key set is still used while it cannot be fetched.
    static let staleSeconds: Int64 = 24 * 60 * 60
    /// Anybody can send a token with an unknown key id, so each key set has a rate limit.
    static let maxRequests = 3
    static let windowSeconds: Int64 = 15

    private let fetch: Fetch
    /// By URL.
    private var entries: [String: Entry] = [:]

    package init(fetch: Fetch? = nil) {
        self.fetch = fetch ?? Self.download
    }

    /// Nil if the platform has no such key. Without an id, it must have exactly one.
    ///
    /// - Throws: `LTIError` if the key is not known and the key set cannot be fetched.
    package func key(_ id: String?, of platform: LearningPlatform, clock: Int64) async throws -> JSON? {
        let url: String = platform.jwksURL
        if let key = cachedKey(id, at: url, since: clock - Self.freshSeconds) { return key }
        await refresh(platform, clock: clock)?.value
        if let key = cachedKey(id, at: url, since: clock - Self.staleSeconds) { return key }
        if let failure = entries[url]?.failure { throw failure }
        return nil
    }

    private func cachedKey(_ id: String?, at url: String, since: Int64) -> JSON? {
        guard let entry = entries[url], entry.fetched > since else { return nil }
        guard let id else { return entry.keys.count == 1 ? entry.keys.first : nil }
        return entry.keys.first { $0["kid"].string == id }
    }

    /// Nil if the rate limit is reached.
    private func refresh(_ platform: LearningPlatform, clock: Int64) -> Task<Void, Never>? {
        var entry: Entry = entries[platform.jwksURL] ?? Entry()
        if let running = entry.running { return running }
        entry.requests.removeAll { abs(clock - $0) >= Self.windowSeconds }
        guard entry.requests.count < Self.maxRequests else { return nil }
        entry.requests.append(clock)
        entry.running = Task { await load(platform, clock: clock) }
        entries[platform.jwksURL] = entry
        return entry.running
    }

    private func load(_ platform: LearningPlatform, clock: Int64) async {
        let url: String = platform.jwksURL
        do {
            let keys: [JSON] = try await fetch(platform)["keys"].elements
            guard !keys.isEmpty else { throw LTIError("The key set at \(url) has no keys.") }
            entries[url]?.keys = keys.filter { $0["kty"].string == "RSA" && $0["use"].string != "enc" }
            entries[url]?.fetched = clock
            entries[url]?.failure = nil
        } catch {
            entries[url]?.failure = error
        }
        entries[url]?.running = nil
    }

    @Sendable private static func download(_ platform: LearningPlatform) async throws -> JSON {
        try await PlatformThreads.shared.run(for: "keys \(platform.jwksURL)") {
            let response = try platform.client.send(to: platform.jwksURL, headers: ["Accept": "application/json"])
            guard response.status == 200 else {
                throw LTIError("The key set at \(platform.jwksURL) returned status \(response.status).")
            }
            return response.json
        }
    }
}
