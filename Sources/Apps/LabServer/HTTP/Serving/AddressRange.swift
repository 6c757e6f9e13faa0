import Foundation

/// An IP address or a network, such as `10.0.0.5` or `172.16.0.0/12`.
package struct AddressRange: Sendable {
    /// 16 bytes. An IPv4 address is mapped to IPv6.
    private let bytes: [UInt8]
    private let prefixBits: Int

    package init?(_ text: String) {
        let parts: [Substring] = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        let width: Int = parts[0].contains(":") ? 128 : 32
        guard let bytes = Self.bytes(of: String(parts[0])), let bits = parts.count == 1 ? width : Int(parts[1]),
            (0...width).contains(bits)
        else { return nil }
        (self.bytes, prefixBits) = (bytes, bits + 128 - width)
    }

    func contains(_ address: String) -> Bool {
        guard let other = Self.bytes(of: address) else { return false }
        return (0..<prefixBits).allSatisfy { (bit: Int) in
            let (index, offset) = bit.quotientAndRemainder(dividingBy: 8)
            let mask = UInt8(0x80) >> offset
            return bytes[index] & mask == other[index] & mask
        }
    }

    private static func bytes(of address: String) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: 16)
        return inet_pton(AF_INET6, address.contains(":") ? address : "::ffff:" + address, &bytes) == 1 ? bytes : nil
    }
}

extension [AddressRange] {
    /// Each proxy appends the address of its peer to `X-Forwarded-For`, and a client can put anything before that. So
    /// the client is the last address that is not one of these proxies. A peer on this machine is always trusted.
    func client(peer: String, forwardedFor headers: [String]) -> String {
        var addresses: [Substring] = headers.flatMap { $0.split(separator: ",") }
        var (client, isTrusted) = (peer, HostRule.isLoopback(peer) || contains { $0.contains(peer) })
        while isTrusted, let last = addresses.popLast() {
            client = String(last.filter { !$0.isWhitespace }.prefix(64))
            isTrusted = contains { $0.contains(client) }
        }
        return client
    }
}
