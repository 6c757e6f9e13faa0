package import LTI
package import SystemIO

/// What the `lti` commands print.
package struct PlatformReport {
    let urls: ToolURLs?
    let asJSON: Bool

    package init(urls: ToolURLs?, asJSON: Bool) {
        self.urls = urls
        self.asJSON = asJSON
    }

    package func print(_ platform: RegisteredPlatform, heading: String) throws {
        guard !asJSON else {
            return try Console.printJSON(["platform": Self.json(platform), "tool": tool] as JSON)
        }
        try Console.print(([heading] + Self.lines(platform) + [""] + toolLines).joined(separator: "\n"))
    }

    package func print(_ platforms: [RegisteredPlatform]) throws {
        guard !asJSON else {
            let list: JSON = ["platforms": .array(platforms.map(Self.json)), "tool": tool]
            return try Console.printJSON(list)
        }
        let blocks: [String] = platforms.flatMap { ["Platform \($0.id): \($0.platform.name)"] + Self.lines($0) + [""] }
        let empty: [String] = ["No platform is registered. Add one with shardlab lti invite or shardlab lti add.", ""]
        try Console.print(((platforms.isEmpty ? empty : blocks) + toolLines).joined(separator: "\n"))
    }

    package static func json(_ stored: RegisteredPlatform) -> JSON {
        let platform: LearningPlatform = stored.platform
        return [
            "id": .number(Double(stored.id)), "name": .string(platform.name), "issuer": .string(platform.issuer),
            "clientID": .string(platform.clientID), "authURL": .string(platform.authURL),
            "tokenURL": .string(platform.tokenURL), "jwksURL": .string(platform.jwksURL),
            "deployments": .array(platform.deployments.map(JSON.string)),
            "serviceOrigins": .array(platform.serviceOrigins.map(JSON.string)),
            "audience": platform.audience.map(JSON.string) ?? .null,
        ]
    }

    private var tool: JSON {
        guard let urls else { return .null }
        return [
            "loginURL": .string(urls.login), "launchURL": .string(urls.launch),
            "deepLinkingURL": .string(urls.deepLinking), "jwksURL": .string(urls.jwks),
            "canvasConfiguration": ToolConfiguration(urls).canvas,
        ]
    }

    private var toolLines: [String] {
        let heading: String =
            urls == nil
            ? "Enter these in the platform, with the server's address in place of PUBLIC_URL:"
            : "Enter these in the platform:"
        return [heading] + Self.table((urls ?? ToolURLs(base: "PUBLIC_URL")).labelled.map { ($0.label, $0.url) })
    }

    private static func lines(_ stored: RegisteredPlatform) -> [String] {
        let platform: LearningPlatform = stored.platform
        let missing = "none; add one with shardlab lti update \(stored.id) --deployment ID"
        let rows: [(String, String)] = [
            ("Issuer", platform.issuer), ("Client ID", platform.clientID), ("Authentication URL", platform.authURL),
            ("Token URL", platform.tokenURL), ("Key set URL", platform.jwksURL),
            ("Deployments", platform.deployments.isEmpty ? missing : platform.deployments.joined(separator: ", ")),
            ("Service origins", platform.serviceOrigins.joined(separator: ", ")),
            ("Token audience", platform.audience ?? ""),
        ]
        return table(rows.filter { !$0.1.isEmpty })
    }

    private static func table(_ rows: [(String, String)]) -> [String] {
        rows.map { "  \($0)\(String(repeating: " ", count: max(25 - $0.count, 1)))\($1)" }
    }
}
