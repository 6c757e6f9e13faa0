/// The scheme, host and port of an address that the server may call: HTTPS, or HTTP on loopback.
package struct Origin: Sendable, Hashable, CustomStringConvertible {
    package let description: String
    package let host: String
    let isLoopback: Bool

    /// Nil for other addresses, and for those that two parsers might read differently, such as one with a user name.
    package init?(_ url: String) {
        let pattern = #/(https?)://([a-z0-9.-]+|\[[0-9a-f:]+\])(?::([0-9]{1,5}))?(?:[/?][!-~]*)?/#
        guard url.allSatisfy(\.isASCII), let match = url.lowercased().wholeMatch(of: pattern) else { return nil }
        let (scheme, host): (Substring, Substring) = (match.1, match.2)
        isLoopback = host == "localhost" || host == "[::1]" || host.wholeMatch(of: #/127(\.[0-9]{1,3}){3}/#) != nil
        guard scheme == "https" || isLoopback else { return nil }
        let defaultPort: Int = scheme == "https" ? 443 : 80
        let port: Int = match.3.flatMap { Int($0) } ?? defaultPort
        self.host = String(host)
        description = "\(scheme)://\(host)" + (port == defaultPort ? "" : ":\(port)")
    }
}
