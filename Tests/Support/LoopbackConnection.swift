import Foundation

/// A blocking TCP connection to a server that the test has started.
package final class LoopbackConnection: Sendable {
    private let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)

    package init(port: Int, timeoutMs: Int = testTimeoutSeconds * 1_000) throws {
        var limit = timeval(tv_sec: timeoutMs / 1_000, tv_usec: timeoutMs % 1_000 * 1_000)
        setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let status = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard status == 0 else { throw POSIXError(.ECONNREFUSED) }
    }

    deinit { close(descriptor) }

    package func write(_ text: String) { send(descriptor, text, text.utf8.count, Int32(MSG_NOSIGNAL)) }

    /// Reads until `end` has arrived, or else until the server closes the connection.
    package func read(through end: String? = nil) throws -> String {
        var bytes: [UInt8] = []
        var part = [UInt8](repeating: 0, count: 65_536)
        while end.map({ bytes.firstRange(of: $0.utf8) == nil }) ?? true {
            let count = recv(descriptor, &part, part.count, 0)
            if count == 0 || count < 0 && errno == ECONNRESET { break }
            if count < 0, errno != EINTR { throw POSIXError(.ETIMEDOUT) }
            bytes += part.prefix(max(count, 0))
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
