/// The claims of a launch that has been verified.
package struct Launch: Sendable {
    package let claims: JSON

    package init(verified claims: JSON) {
        self.claims = claims
    }

    /// A claim of the core specification, such as `context`.
    package subscript(core name: String) -> JSON { claims["https://purl.imsglobal.org/spec/lti/claim/\(name)"] }
}
