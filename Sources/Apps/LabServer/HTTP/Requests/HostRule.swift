import NIOCore

/// The host names that a site answers to. Any other name could be a DNS rebinding attack.
struct HostRule: Sendable {
    let access: SiteAccess

    private static let loopback: Set<String> = ["localhost", "127.0.0.1", "[::1]"]

    init(_ access: SiteAccess) {
        self.access = access
    }

    /// - Parameter authority: a request's `Host`, with or without a port.
    func allows(_ authority: String) -> Bool {
        let host = Self.host(in: authority).lowercased()
        if Self.loopback.contains(host) { return true }
        guard case .personalLinks(let names) = access else { return false }
        return names.contains(host) || Self.isAddress(host)
    }

    /// - Parameter host: a name or an IP address.
    static func isLoopback(_ host: String) -> Bool {
        loopback.contains(host) || host == "::1" || host.trimmingPrefix("::ffff:").hasPrefix("127.") && isAddress(host)
    }

    static func host(in authority: String) -> String {
        if authority.hasPrefix("["), let end = authority.firstIndex(of: "]") { return String(authority[...end]) }
        return String(authority.prefix { $0 != ":" })
    }

    static func isAddress(_ host: String) -> Bool {
        (try? SocketAddress(ipAddress: host.hasPrefix("[") ? String(host.dropFirst().dropLast()) : host, port: 0))
            != nil
    }
}
