import HTTPTypes
import Hummingbird
import LabEngine
import LabHosting
import Progress
import Synchronization

/// Finds out whose request it is.
///
/// A single-user site takes the name that was entered at a terminal, or asks for it once. Other sites identify learners
/// by the token of their personal link, which the browser stores in a cookie.
///
/// Its functions use untyped throws, because typed ones crash the optimiser of Swift 6.3 in their callers.
final class Authenticator: Sendable {
    struct Learner {
        let name: String
        /// Nil on a single-user site.
        let personalLink: PersonalLink?
    }

    private struct CachedName {
        let name: String
        let since = ContinuousClock.now
    }

    private static let maxCachedNames = 10_000
    /// How long it may take to notice that another process has renamed or deleted a learner.
    private static let cacheLifetime = Duration.seconds(5)
    private static let cookieLifetimeSeconds = 365 * 24 * 60 * 60
    private static let ownerToken = ""

    let isSingleUser: Bool
    private let host: LabHost
    /// By token.
    private let cache = Mutex<[String: CachedName]>([:])

    init(_ access: LabSite.Access, host: LabHost) {
        isSingleUser = access == .owner
        self.host = host
    }

    /// Nil for a visitor who has not entered a name yet.
    func learner(of request: Request) async throws -> Learner? {
        let token = isSingleUser ? Self.ownerToken : request.cookies[Self.cookieName(for: request)]?.value
        guard let token, let name = try await learner(withToken: token) else { return nil }
        let link = isSingleUser ? nil : PersonalLink(host: request.head.authority ?? "", path: "/me/\(token)")
        return Learner(name: name, personalLink: link)
    }

    /// The cookie for a personal link.
    func signIn(withToken token: String, request: Request) async throws -> Cookie {
        guard !isSingleUser, try await learner(withToken: token) != nil else {
            throw SiteError(.notFound, "This link is not valid. Copy the full link, or ask your instructor for it.")
        }
        return Self.cookie(token, for: request)
    }

    /// Registers a name. Returns the cookie that identifies the new learner, if the site uses one.
    func join(_ text: String, request: Request) async throws -> Cookie? {
        guard let name = LearnerName.normalized(text) else {
            throw SiteError(.badRequest, "Enter a name of 1 to \(LearnerName.maxLength) characters.")
        }
        if isSingleUser {
            let name = try await query { store throws(ProgressError) -> String in
                let known = try store.knownName(name)
                try store.remember(name: known)
                return known
            }
            remember(name, token: Self.ownerToken)
            return nil
        }
        let token = try await query { store throws(ProgressError) in try store.join(name, clock: PersistedSession.now())
        }
        guard let token else {
            throw SiteError(
                .conflict,
                "The name \(name) is already taken. If that is you, open your personal link or ask your instructor for it. Otherwise, add your last name."
            )
        }
        // The token of a deleted learner with the same name must not open the new learner's work.
        cache.withLock { cache in cache = cache.filter { $0.value.name != name } }
        remember(name, token: token)
        return Self.cookie(token, for: request)
    }

    private func learner(withToken token: String) async throws -> String? {
        if let cached = cache.withLock({ $0[token] }), ContinuousClock.now - cached.since < Self.cacheLifetime {
            return cached.name
        }
        let name = try await query { [isSingleUser] store throws(ProgressError) in
            isSingleUser ? try Self.owner(in: store) : try store.learner(withToken: token)
        }
        if let name { remember(name, token: token) }
        return name
    }

    private static func owner(in store: ProgressStore) throws(ProgressError) -> String? {
        if let name = try store.rememberedName() { return name }
        return try store.learners().contains { $0.id == SessionIdentity.unnamed } ? SessionIdentity.unnamed : nil
    }

    private func remember(_ name: String, token: String) {
        cache.withLock { cache in
            if cache.count >= Self.maxCachedNames { cache = [:] }
            cache[token] = CachedName(name: name)
        }
    }

    private func query<T: Sendable>(
        _ body: @escaping @Sendable (ProgressStore) throws(ProgressError) -> T
    ) async throws -> T {
        let store = host.store
        return try await host.pages.run(for: "") { () throws(HostingError) in
            try HostingError.wrapping { () throws(ProgressError) in try body(store) }
        }
    }

    // MARK: Cookies

    /// Browsers send a cookie to all ports of a host, so its name includes the port.
    private static func cookieName(for request: Request) -> String {
        let port = request.head.authority?.split(separator: ":").last.flatMap { Int($0) } ?? 80
        return "shardlab-\(port)"
    }

    private static func cookie(_ token: String, for request: Request) -> Cookie {
        Cookie(name: cookieName(for: request), value: token, maxAge: cookieLifetimeSeconds, path: "/", sameSite: .lax)
    }
}
