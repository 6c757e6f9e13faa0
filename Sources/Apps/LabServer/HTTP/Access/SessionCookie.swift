import HTTPTypes
package import Hummingbird

/// The cookie that holds the token of a session.
package enum SessionCookie {
    /// The store decides when a session expires, so renewing one needs no new cookie.
    private static let lifetimeSeconds = 365 * 24 * 60 * 60

    static func token(in request: Request, _ context: SiteContext) -> String? {
        request.cookies[name(context.siteURL.authority)]?.value
    }

    /// The cookie for a token. A nil token deletes the cookie.
    package static func holding(_ token: String?, _ context: SiteContext) -> Cookie {
        let seconds: Int = token.map { LinkCookie.matches($0) ? LinkCookie.lifetimeSeconds : lifetimeSeconds } ?? 0
        return context.siteURL.cookie(name(context.siteURL.authority), value: token ?? "", maxAge: seconds)
    }

    /// Browsers send a cookie to all ports of a host, so its name includes the port. That is the port of the public
    /// URL, because a load balancer may put each server's own port in the `Host` header.
    private static func name(_ authority: String) -> String {
        let port = authority.split(separator: ":").last.flatMap { Int($0) } ?? 80
        return "shardlab-\(port)"
    }
}

extension SiteURL {
    /// A cookie for all pages of the site. Without `maxAge` it lasts until the browser is closed.
    func cookie(_ name: String, value: String, maxAge: Int? = nil) -> Cookie {
        Cookie(name: name, value: value, maxAge: maxAge, path: prefix + "/", secure: isSecure, sameSite: .lax)
    }
}
