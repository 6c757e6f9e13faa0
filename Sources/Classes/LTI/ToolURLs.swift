/// The addresses that a platform needs to know.
package struct ToolURLs: Sendable, Hashable {
    package static let loginPath = "/lti/login"
    package static let launchPath = "/lti/launch"
    package static let jwksPath = "/lti/jwks"
    package static let registrationPath = "/lti/register"

    /// The public URL, without a trailing slash.
    package let base: String

    package init(base: String) {
        self.base = base.hasSuffix("/") ? String(base.dropLast()) : base
    }

    package var login: String { base + Self.loginPath }
    package var launch: String { base + Self.launchPath }
    package var jwks: String { base + Self.jwksPath }
    /// The query marks a deep linking request, since only the target URL tells a login which message will follow.
    package var deepLinking: String { launch + "?select=labs" }

    /// With the port, if there is one.
    package var domain: String { base.split(separator: "/").dropFirst().first.map(String.init) ?? "" }

    /// What to enter in a platform.
    package var labelled: [(label: String, url: String)] {
        [
            ("Login URL", login), ("Launch and redirect URL", launch), ("Deep linking URL", deepLinking),
            ("Key set URL", jwks),
        ]
    }

    package func registration(code: String) -> String { "\(base)\(Self.registrationPath)?code=\(code)" }
}
