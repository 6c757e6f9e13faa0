import Glibc
import NIOCore

/// Why a port could not be opened.
package struct ListenError: Error, Sendable {
    package let message: String
    package let isPortInUse: Bool
}

/// A socket that listens before the event loop takes it over, so that opening a port never waits for that loop.
struct ListeningSocket: Sendable {
    /// SOCK_STREAM, whose `rawValue` the compiler may attribute to a private module of SwiftNIO.
    private static let stream: Int32 = 1

    let descriptor: Int32
    let port: Int

    init(host: String, port: Int) throws(ListenError) {
        guard (0...65_535).contains(port), let address = try? SocketAddress(ipAddress: host, port: port) else {
            throw ListenError(message: "Cannot listen on \(host):\(port): invalid address.", isPortInUse: false)
        }
        let descriptor: Int32 = socket(Int32(address.protocol.rawValue), Self.stream | O_CLOEXEC, 0)
        var isOn: Int32 = 1
        guard descriptor >= 0, setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isOn, 4) == 0,
            address.withSockAddr({ bind(descriptor, $0, socklen_t($1)) }) == 0, listen(descriptor, SOMAXCONN) == 0
        else {
            let code: Int32 = errno
            if descriptor >= 0 { Glibc.close(descriptor) }
            throw ListenError(
                message: "Cannot listen on \(host):\(port): \(String(cString: strerror(code))).",
                isPortInUse: code == EADDRINUSE)
        }
        self.descriptor = descriptor
        // The port has the same offset in the addresses of IPv4 and IPv6.
        var bound = [UInt8](repeating: 0, count: 128)
        var size = socklen_t(bound.count)
        bound.withUnsafeMutableBytes {
            _ = getsockname(descriptor, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), &size)
        }
        self.port = Int(bound[2]) << 8 | Int(bound[3])
    }

    /// Sockets on consecutive ports. With port 0 they start at any free port.
    static func adjacent(_ count: Int, host: String, from port: Int) throws(ListenError) -> [ListeningSocket] {
        for _ in 0..<(port == 0 ? 100 : 0) {
            if let sockets = try? open(count, host: host, from: 0) { return sockets }
        }
        return try open(count, host: host, from: port)
    }

    private static func open(_ count: Int, host: String, from port: Int) throws(ListenError) -> [ListeningSocket] {
        var sockets: [ListeningSocket] = []
        do throws(ListenError) {
            for _ in 0..<count {
                sockets.append(try ListeningSocket(host: host, port: sockets.last.map { $0.port + 1 } ?? port))
            }
        } catch {
            for socket in sockets { Glibc.close(socket.descriptor) }
            throw error
        }
        return sockets
    }

    /// SwiftNIO shortens the backlog when it takes over a socket, which would delay a burst of connections by a second.
    func restoreBacklog() { _ = listen(descriptor, SOMAXCONN) }
}
