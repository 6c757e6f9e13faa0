import HTTPTypes
import Hummingbird
import LTI
import LabServer
import Storage

/// Binds a login to the browser that started it, so that an attacker cannot sign a victim in to another account.
///
/// Each login has its own cookie, because several tabs may be signing in at once.
struct LoginCookie {
    let login: Login

    private var name: String { "shardlab-lti-\(login.nonce.prefix(10))" }

    /// Nil deletes the cookie. The launch is posted by another site, which `SameSite=None` allows only over HTTPS.
    func holding(_ secret: String?, at site: SiteURL) -> Cookie {
        Cookie(
            name: name, value: secret ?? "", maxAge: secret == nil ? 0 : Int(Login.lifetimeSeconds),
            path: site.prefix + ToolURLs.launchPath, secure: site.isSecure,
            sameSite: site.isSecure ? Cookie.SameSite.none : .lax)
    }

    func isIn(_ request: Request) -> Bool { request.cookies[name].map { Token.hash($0.value) } == login.browser }
}
