/// A learning platform that an administrator has registered. Its issuer and client id together identify it.
package struct Platform: Sendable, Hashable {
    package var name: String
    package var issuer: String
    package var clientID: String
    /// Where a browser is sent during login.
    package var authURL: String
    /// Where access tokens for the services are requested.
    package var tokenURL: String
    package var jwksURL: String
    package var deployments: [String]
    /// Further origins of its services. A hosted Canvas has them on the school's own host.
    package var serviceOrigins: [String]

    package init(
        name: String, issuer: String, clientID: String, authURL: String, tokenURL: String, jwksURL: String,
        deployments: [String], serviceOrigins: [String] = []
    ) {
        (self.name, self.issuer, self.clientID) = (name, issuer, clientID)
        (self.authURL, self.tokenURL, self.jwksURL) = (authURL, tokenURL, jwksURL)
        (self.deployments, self.serviceOrigins) = (deployments, serviceOrigins)
    }

    /// A client that calls only this platform's addresses.
    package var client: HTTPClient {
        HTTPClient(origins: Set(([issuer, authURL, tokenURL, jwksURL] + serviceOrigins).compactMap(Origin.init)))
    }
}
