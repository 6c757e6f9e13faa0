import SystemIO

/// A login that is waiting for its launch. It is sent as the signed `state`, so starting one stores nothing.
package struct Login: Sendable {
    /// Long enough to sign in to the platform in between.
    package static let lifetimeSeconds: Int64 = 15 * 60
    private static let purpose = "login"

    package let platformID: Int64
    package let nonce: String
    /// The hash of a secret that only the browser which started the login has.
    package let browser: String
    package let expires: Int64

    package init(platformID: Int64, nonce: String, browser: String, clock: Int64) {
        (self.platformID, self.nonce, self.browser) = (platformID, nonce, browser)
        expires = clock + Self.lifetimeSeconds
    }

    /// The platform whose secret must have signed a state.
    package static func platformID(in state: String) -> Int64? { Int64(state.prefix { $0 != "." }) }

    package init(state: String, signer: TicketSigner, clock: Int64) throws(LTIError) {
        let ticket = String(state.drop { $0 != "." }.dropFirst())
        let claims: JSON = try signer.claims(of: ticket, for: Self.purpose, clock: clock)
        platformID = Self.platformID(in: state) ?? 0
        (nonce, browser) = (claims["n"].string ?? "", claims["b"].string ?? "")
        expires = claims["e"].number.flatMap { Int64(exactly: $0) } ?? clock
    }

    package func state(signer: TicketSigner) -> String {
        let claims: JSON = ["n": .string(nonce), "b": .string(browser), "e": .number(Double(expires))]
        return "\(platformID).\(signer.issue(claims, for: Self.purpose, expires: expires))"
    }
}
