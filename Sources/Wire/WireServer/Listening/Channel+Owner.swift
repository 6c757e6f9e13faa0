import Glibc
package import NIOCore

extension Channel {
    /// Whether this process's user, or root, has opened the connection. It must have been accepted on an IPv4 loopback
    /// address. This reads the kernel's table of all sockets, so ask once per connection.
    package var isFromOwner: Bool {
        guard let remoteAddress, let localAddress else { return false }
        // The table is not a snapshot: a row can be skipped while other connections close.
        for _ in 1...3 {
            guard let user = SocketTable.user(ofSocketFrom: remoteAddress, to: localAddress) else { continue }
            return user == geteuid() || user == 0
        }
        return false
    }
}

/// The TCP sockets that Linux lists in `/proc/net`.
private enum SocketTable {
    /// An IPv6 socket reaches an IPv4 port through a mapped address, `::ffff:127.0.0.1`.
    private static let files = [
        (path: "/proc/net/tcp", prefix: ""), (path: "/proc/net/tcp6", prefix: "0000000000000000FFFF0000"),
    ]
    private static let userColumn = 7
    private static let inodeColumn = 9

    /// Nil if no process has such a socket open.
    static func user(ofSocketFrom local: SocketAddress, to remote: SocketAddress) -> uid_t? {
        for (path, prefix) in files {
            let addresses = " \(prefix)\(text(of: local)) \(prefix)\(text(of: remote)) "
            // A socket that has been closed has no inode, and may be listed as root's.
            guard let row = row(containing: addresses, in: path), row.count > inodeColumn, row[inodeColumn] != "0"
            else { continue }
            return uid_t(row[userColumn])
        }
        return nil
    }

    private static func row(containing text: String, in path: String) -> [Substring]? {
        guard let file = fopen(path, "re") else { return nil }
        defer { fclose(file) }
        var line = [CChar](repeating: 0, count: 512)
        while fgets(&line, Int32(line.count), file) != nil {
            guard strstr(line, text) != nil else { continue }
            return String(decoding: line.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self).split(separator: " ")
        }
        return nil
    }

    /// Such as `0100007F:1FC9` for 127.0.0.1:8137.
    private static func text(of address: SocketAddress) -> String {
        hex(inet_addr(address.ipAddress ?? "")) + ":" + hex(UInt16(address.port ?? 0))
    }

    private static func hex(_ number: some FixedWidthInteger) -> String {
        let digits = String(number, radix: 16, uppercase: true)
        return String(repeating: "0", count: number.bitWidth / 4 - digits.count) + digits
    }
}
