import Foundation
import Synchronization

/// Relays connections on loopback to the test's PostgreSQL, and injects network faults.
final class FaultyProxy: Sendable {
    enum Mode {
        case relaying
        /// Closes every connection that is used.
        case down
        /// Accepts connections, and discards what they send.
        case frozen
        /// Closes a connection instead of relaying the server's answer.
        case losingAnswers
        /// Becomes `frozen` at the first request that contains `marker`, after relaying the part before it.
        case freezingAtMarker
    }

    static let marker = "freeze here"

    let port: UInt16
    private let listener: Int32
    private let state = Mutex<Mode>(.relaying)

    var mode: Mode {
        get { state.withLock { $0 } }
        set { state.withLock { $0 = newValue } }
    }

    init(to serverPort: UInt16) throws {
        let listener: Int32 = Self.newSocket()
        var (address, length) = (Self.loopback(0), socklen_t(MemoryLayout<sockaddr>.size))
        guard bind(listener, &address, length) == 0, listen(listener, 64) == 0,
            getsockname(listener, &address, &length) == 0
        else { throw POSIXError(.EADDRNOTAVAIL) }
        (self.listener, port) = (listener, UInt16(bigEndian: unsafeBitCast(address, to: sockaddr_in.self).sin_port))
        Thread.detachNewThread { [self] in
            while case let client = accept(listener, nil, nil), client >= 0 || errno == EINTR {
                if client >= 0 { Thread.detachNewThread { self.relay(client, to: serverPort) } }
            }
            close(listener)
        }
    }

    func stop() { shutdown(listener, Int32(SHUT_RDWR)) }

    private func relay(_ client: Int32, to serverPort: UInt16) {
        let server: Int32 = Self.newSocket()
        defer { for socket in [client, server] { close(socket) } }
        var address: sockaddr = Self.loopback(serverPort)
        guard connect(server, &address, socklen_t(MemoryLayout<sockaddr>.size)) == 0 else { return }
        var sockets: [pollfd] = [client, server].map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while poll(&sockets, 2, -1) >= 0 || errno == EINTR {
            for source in sockets where source.revents != 0 {
                var count: Int = read(source.fd, &buffer, buffer.count)
                let mode: Mode = mode
                if count <= 0 || mode == .down || (mode == .losingAnswers && source.fd == server) { return }
                if mode == .freezingAtMarker, let found = buffer[..<count].firstRange(of: Self.marker.utf8) {
                    (count, self.mode) = (found.lowerBound, .frozen)
                }
                if mode != .frozen { send(source.fd == client ? server : client, buffer, count, Int32(MSG_NOSIGNAL)) }
            }
        }
    }

    private static func newSocket() -> Int32 { socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0) }

    private static func loopback(_ port: UInt16) -> sockaddr {
        var address = sockaddr_in()
        (address.sin_family, address.sin_port) = (sa_family_t(AF_INET), port.bigEndian)
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        return unsafeBitCast(address, to: sockaddr.self)
    }
}
