/// A learning platform that an administrator has registered. Its issuer and client id together identify it.
package struct LearningPlatform: Sendable, Hashable {
    package var name: String
    package var issuer: String
    package var clientID: String
    /// Where a browser is sent during login.
    package var authURL: String
    /// Where access tokens for the services are requested.
    package var tokenURL: String
    package var jwksURL: String
    package var deployments: [String]
    /// Additional origins of its services. A hosted Canvas has them on the school's own host.
    package var serviceOrigins: [String]
    /// What requests for access tokens name as their audience, if it is not `tokenURL`. Brightspace has its own.
    package var audience: String?

    /// The wildcard in `deployments` that accepts every deployment.
    package static let allDeployments = "*"
    package static let maxFieldBytes = 1_000
    package static let maxListLength = 1_000

    package init(
        name: String, issuer: String, clientID: String, authURL: String, tokenURL: String, jwksURL: String,
        deployments: [String], serviceOrigins: [String] = []
    ) {
        (self.name, self.issuer, self.clientID) = (name, issuer, clientID)
        (self.authURL, self.tokenURL, self.jwksURL) = (authURL, tokenURL, jwksURL)
        (self.deployments, self.serviceOrigins) = (deployments, serviceOrigins)
    }

    package var origins: [Origin] { ([issuer, authURL, tokenURL, jwksURL] + serviceOrigins).compactMap(Origin.init) }

    /// Open edX's launches do not name the product, so it is recognised by its URLs.
    package var isOpenEdX: Bool { tokenURL.contains("/lti_consumer/") }

    /// Open edX copies a due date to a column only when it creates the column.
    package var updatesDueDates: Bool { !isOpenEdX }

    package func accepts(deployment: String) -> Bool {
        deployments.contains(deployment)
            || deployments.contains(Self.allDeployments) && deployment.isPlainLine(maxBytes: Launch.maxIDBytes)
    }

    /// A client that calls only this platform's addresses.
    package var client: HTTPClient { HTTPClient(origins: Set(origins)) }

    /// The same settings without repeated entries, and with service origins reduced to scheme, host and port.
    package func validated() throws(LTIError) -> LearningPlatform {
        let addresses: [(String, String)] =
            [("authentication URL", authURL), ("token URL", tokenURL), ("key set URL", jwksURL)]
            + serviceOrigins.map { ("service origin", $0) }
        let texts: [(String, String)] =
            [("name", name), ("issuer", issuer), ("client ID", clientID), ("audience", audience ?? "-")]
            + deployments.map { ("deployment ID", $0) }
        for (label, text) in texts + addresses where !text.isPlainLine(maxBytes: Self.maxFieldBytes) {
            throw LTIError("The \(label) must be one line of 1 to 1,000 bytes.")
        }
        for (label, url) in addresses where Origin(url) == nil || url.contains("#") {
            throw LTIError("The \(label) \(url.quoted) is not a valid HTTPS URL.")
        }
        var platform: LearningPlatform = self
        platform.deployments = Self.distinct(deployments)
        platform.serviceOrigins = Self.distinct(serviceOrigins.compactMap { Origin($0)?.description })
        guard max(platform.deployments.count, platform.serviceOrigins.count) <= Self.maxListLength else {
            throw LTIError("A platform can have at most 1,000 deployments and 1,000 service origins.")
        }
        return platform
    }

    private static func distinct(_ texts: [String]) -> [String] {
        var seen: Set<String> = []
        return texts.filter { seen.insert($0).inserted }
    }
}
