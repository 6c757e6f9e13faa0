package import SystemIO

extension Launch {
    /// How far a platform's clock may differ from ours.
    package static let maxSkewSeconds: Int64 = 5 * 60

    /// Checks everything except whether the nonce has been used before.
    ///
    /// - Parameters:
    ///   - key: The platform's key with the token's key id; nil if it has none.
    ///   - nonce: The one that was sent to the platform at login.
    package init(_ token: JWT, key: JSON?, from platform: LearningPlatform, nonce: String, clock: Int64)
        throws(LTIError)
    {
        try token.checkAlgorithm()
        guard let key else {
            let id: String = token.header["kid"].string ?? ""
            throw LTIError("The token's signature cannot be checked: the platform has no key \(id.quoted).")
        }
        try token.verify(with: key)
        self.init(verified: token.claims)
        try checkParties(platform)
        try checkTimes(clock: Double(clock))
        guard claims["nonce"].string == nonce else { throw LTIError("The token's nonce does not match this login.") }
        try checkMessage()
    }

    private func checkParties(_ platform: LearningPlatform) throws(LTIError) {
        let issuer: String = claims["iss"].string ?? ""
        guard issuer == platform.issuer else {
            throw LTIError("The token's issuer is \(issuer.quoted), not \(platform.issuer.quoted).")
        }
        let audiences: [String] = ([claims["aud"]] + claims["aud"].elements).compactMap(\.identifier)
        guard audiences.contains(platform.clientID) else {
            throw LTIError("The token's audience is not the client ID \(platform.clientID.quoted).")
        }
        let needsParty: Bool = audiences.count > 1 || claims["azp"] != .null
        guard !needsParty || claims["azp"].identifier == platform.clientID else {
            throw LTIError("The token's audience has an authorized party (azp) other than \(platform.clientID.quoted).")
        }
        guard platform.accepts(deployment: deployment) else {
            throw LTIError("The deployment \(deployment.quoted) is not registered for \(platform.name.quoted).")
        }
    }

    private func checkTimes(clock: Double) throws(LTIError) {
        let skew = Double(Self.maxSkewSeconds)
        guard let expires = claims["exp"].number, let issued = claims["iat"].number else {
            throw LTIError("The token does not say when it was issued and when it expires.")
        }
        guard clock < expires + skew else { throw LTIError("The token has expired.") }
        guard max(issued, claims["nbf"].number ?? 0) <= clock + skew else {
            throw LTIError("The token was issued in the future. Check the clocks of the platform and the server.")
        }
    }

    private func checkMessage() throws(LTIError) {
        let (version, type): (String, String) = (
            self[core: "version"].string ?? "", self[core: "message_type"].string ?? ""
        )
        guard version == "1.3.0" else { throw LTIError("The LTI version \(version.quoted) is not supported.") }
        guard Message(rawValue: type) != nil else {
            throw LTIError("The message type \(type.quoted) is not supported.")
        }
        guard member.hasValidSubject else { throw LTIError("The launch has no valid user ID (sub).") }
        guard contextID.isPlainLine(maxBytes: Self.maxIDBytes) else {
            throw LTIError("The launch has no valid context. Open ShardLab from within a course.")
        }
        guard message != .resourceLink || self[core: "resource_link"]["id"].identifier != nil else {
            throw LTIError("The launch has no resource link.")
        }
    }
}
