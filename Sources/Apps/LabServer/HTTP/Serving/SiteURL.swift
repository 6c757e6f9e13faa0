import Foundation

/// The address of a site's home page, such as `https://example.org/shardlab/`.
package struct SiteURL: Sendable, Hashable, CustomStringConvertible {
    package let isSecure: Bool
    /// The host, with a port unless that is the scheme's default.
    let authority: String
    /// Empty, or a path that starts with a slash and does not end with one.
    package var prefix = ""

    var host: String { HostRule.host(in: authority) }
    var origin: String { (isSecure ? "https://" : "http://") + authority }
    package var description: String { absolute("/") }

    func absolute(_ path: String) -> String { origin + prefix + path }
}

extension SiteURL {
    /// Nil unless it is an HTTP or HTTPS address with nothing but a host, a port and a plain path.
    package init?(_ text: String) {
        guard text.allSatisfy(\.isASCII), !text.contains("%"), let parts = URLComponents(string: text),
            let scheme = parts.scheme?.lowercased(), scheme == "http" || scheme == "https",
            let host = parts.encodedHost?.lowercased(), Self.isHost(host), (1...65_535).contains(parts.port ?? 1),
            parts.user == nil, parts.query == nil, parts.fragment == nil
        else { return nil }
        let folders = parts.path.split(separator: "/")
        guard folders.allSatisfy(Self.isFolder) else { return nil }
        let defaultPort = scheme == "https" ? 443 : 80
        let port = parts.port ?? defaultPort
        self.init(
            isSecure: scheme == "https", authority: port == defaultPort ? host : "\(host):\(port)",
            prefix: folders.map { "/\($0)" }.joined())
    }

    private static func isHost(_ host: String) -> Bool {
        host.hasPrefix("[") ? HostRule.isAddress(host) : isFolder(host[...])
    }

    /// These characters need no escaping in a page, a header or a cookie.
    private static func isFolder(_ name: Substring) -> Bool {
        name.contains { $0 != "." } && name.allSatisfy { $0.isLetter || $0.isNumber || "-._~".contains($0) }
    }
}
