import Foundation
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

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

    @Test("It closes a connection that it accepted while stopping")
    func acceptsWhileStopping() async throws {
        let site = try Site()
        let server = SiteServer(router: site.site.router(), address: "127.0.0.1")
        let (connections, accepted) = AsyncStream.makeStream(of: LoopbackConnection.self)
        let running = Task {
            defer { accepted.finish() }
            // The server accepts connections during this callback, but handles them only afterwards.
            try await server.serve(port: 0, orAnyFree: false) { port in
                if let connection = try? LoopbackConnection(port: port) { accepted.yield(connection) }
                _ = try? LoopbackConnection(port: port, timeoutMs: 200).read()
                withUnsafeCurrentTask { $0?.cancel() }
            }
        }
        let connection = try #require(await connections.first { _ in true })
        try? await running.value
        #expect(try await Background { try connection.read() }.value() == "")
    }
}
