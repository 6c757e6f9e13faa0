import Foundation
import TestSupport
import Testing

@testable import LabServer

@Suite("A running server")
struct LiveServerTests {
    @Test("It answers on loopback, and ends while connections are open")
    func answers() async throws {
        let site = try Site()
        let server = SiteServer(router: site.site.router(), address: "127.0.0.1")
        let (ports, ready) = AsyncStream.makeStream(of: Int.self)
        let running = Task {
            defer { ready.finish() }
            try await server.serve(port: 0, orAnyFree: false) { ready.yield($0) }
        }
        let port = try #require(await ports.first { _ in true })
        let (first, idle) = (try LoopbackConnection(port: port), try LoopbackConnection(port: port))
        for (path, status) in [("/labs/sample/shop", "200 OK"), ("/none", "404 Not Found")] {
            first.write("GET \(path) HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\n\r\n")
            let answer = try await Background { try first.read(through: "</html>") }.value()
            #expect(answer.hasPrefix("HTTP/1.1 \(status)\r\n"))
        }
        // The server keeps a silent connection open.
        #expect(throws: POSIXError(.ETIMEDOUT)) { try LoopbackConnection(port: port, timeoutMs: 10).read() }
        running.cancel()
        try? await running.value
        #expect(try await Background { try idle.read() }.value() == "")
    }
}
