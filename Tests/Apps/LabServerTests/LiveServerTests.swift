import Foundation
import Testing

@testable import LabServer

@Suite("A running server")
struct LiveServerTests {
    @Test("It answers on loopback, and ends while connections are open")
    func answers() async throws {
        let site = try Site()
        defer { site.remove() }
        let server = SiteServer(router: site.site.router(), address: "127.0.0.1")
        let (ports, ready) = AsyncStream.makeStream(of: Int.self)
        let running = Task { try await server.serve(port: 0, orAnyFree: false) { ready.yield($0) } }
        var port = 0
        for await number in ports {
            port = number
            break
        }
        let (first, idle) = (try Connection(port: port), try Connection(port: port))
        #expect(try first.get("/labs/sample/shop").hasPrefix("HTTP/1.1 200 OK\r\n"))
        #expect(try first.get("/none").hasPrefix("HTTP/1.1 404 Not Found\r\n"))
        #expect(try !Connection(port: port, timeoutMs: 10).isClosed)
        running.cancel()
        try? await running.value
        #expect(idle.isClosed)
    }
}

/// A connection that waits for each answer.
private final class Connection {
    private let socket: Int32
    private let port: Int

    /// The timeout is long because other tests can keep the server from running for minutes.
    init(port: Int, timeoutMs: Int = 600_000) throws {
        self.port = port
        socket = Foundation.socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let status = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(socket, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard status == 0 else { throw POSIXError(.ECONNREFUSED) }
        var limit = timeval(tv_sec: timeoutMs / 1_000, tv_usec: timeoutMs % 1_000 * 1_000)
        setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
    }

    deinit { close(socket) }

    /// The answer, headers and body; the body ends every page with `</html>`.
    func get(_ path: String) throws -> String {
        let request = Array("GET \(path) HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\n\r\n".utf8)
        guard write(socket, request, request.count) == request.count else { throw POSIXError(.EPIPE) }
        var answer = ""
        while !answer.contains("</html>"), let part = read() { answer += part }
        return answer
    }

    /// Whether the server has closed it; false if the read only times out.
    var isClosed: Bool {
        var byte: UInt8 = 0
        let count = Foundation.read(socket, &byte, 1)
        return count == 0 || (count < 0 && errno == ECONNRESET)
    }

    private func read() -> String? {
        var bytes = [UInt8](repeating: 0, count: 65_536)
        let count = Foundation.read(socket, &bytes, bytes.count)
        return count > 0 ? String(decoding: bytes.prefix(count), as: UTF8.self) : nil
    }
}
