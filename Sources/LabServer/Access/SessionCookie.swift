import HTTPTypes
import Hummingbird
import Progress

/// The cookie that holds the token of a session.
enum SessionCookie {
    /// The store decides when a session expires, so renewing one needs no new cookie.
    private static let lifetimeSeconds = 365 * 24 * 60 * 60

    static func token(in request: Request) -> String? { request.cookies[name(for: request)]?.value }

    /// Nil deletes the cookie.
    static func holding(_ token: String?, _ request: Request, _ context: SiteContext) -> Cookie {
        context.siteURL.cookie(name(for: request), value: token ?? "", maxAge: token == nil ? 0 : lifetimeSeconds)
    }

    /// Browsers send a cookie to all ports of a host, so its name includes the port.
    private static func name(for request: Request) -> String {
        let port = request.head.authority?.split(separator: ":").last.flatMap { Int($0) } ?? 80
        return "shardlab-\(port)"
    }
}

extension SiteURL {
    /// A cookie for all pages of the site. Without `maxAge` it lasts until the browser is closed.
    func cookie(_ name: String, value: String, maxAge: Int? = nil) -> Cookie {
        Cookie(name: name, value: value, maxAge: maxAge, path: prefix + "/", secure: isSecure, sameSite: .lax)
    }
}

extension ProgressStore {
    /// Starts a session that can show a new personal link, and returns the token for the cookie.
    func startSessionWithLink(for person: Int64) throws -> String {
        let clock = PersistedSession.now()
        let token = try startSession(for: person, clock: clock)
        try addLink(toSession: token, clock: clock)
        return token
    }
}
