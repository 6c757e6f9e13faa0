import Foundation

/// Asks a server on this machine, one connection per request.
struct PageReader {
    let port: Int
    /// A learner's cookie, if the site needs one.
    var cookie = ""

    struct Answer {
        let status: Int
        let text: String

        /// The number by which the forms of a lab's page say what it shows.
        var version: String { text.firstMatch(of: /name="n" value="(\d+)"/).map { String($0.1) } ?? "" }
    }

    /// The port in what `shardlab serve` prints.
    init?(greeting: String) {
        guard let port = greeting.firstMatch(of: /http:\/\/127\.0\.0\.1:(\d+)\//).flatMap({ Int($0.1) }) else {
            return nil
        }
        self.port = port
    }

    func get(_ path: String) throws -> Answer { try send("GET \(path)", "") }

    func type(_ line: String, on lab: String, after version: String) throws -> Answer {
        let line = line.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        return try send("POST /labs/\(lab)", "do=line&n=\(version)&line=\(line)")
    }

    private func send(_ request: String, _ body: String) throws -> Answer {
        let connection = try Connection(port: port)
        connection.write(
            "\(request) HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\nConnection: close\r\nX-Fetched: 1\r\nCookie: \(cookie)\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)"
        )
        let text = connection.readToEnd()
        return Answer(status: Int(text.dropFirst(9).prefix(3)) ?? 0, text: text)
    }

    /// A connection to a port of this machine.
    final class Connection {
        private let descriptor: Int32

        init(port: Int) throws {
            descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
            var limit = timeval(tv_sec: 60, tv_usec: 0)
            setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
            guard Self.call(connect, descriptor, port) == 0 else { throw POSIXError(.ECONNREFUSED) }
        }

        deinit { close(descriptor) }

        func write(_ text: String) {
            let bytes = Array(text.utf8)
            _ = Foundation.write(descriptor, bytes, bytes.count)
        }

        func readToEnd() -> String {
            var text: [UInt8] = []
            var part = [UInt8](repeating: 0, count: 65_536)
            while case let count = read(descriptor, &part, part.count), count > 0 { text += part.prefix(count) }
            return String(decoding: text, as: UTF8.self)
        }

        /// Calls `connect` or `bind` with an address of this machine.
        static func call(
            _ function: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32, _ descriptor: Int32, _ port: Int
        ) -> Int32 {
            var address = sockaddr_in()
            address.sin_family = sa_family_t(AF_INET)
            address.sin_port = in_port_t(port).bigEndian
            address.sin_addr.s_addr = inet_addr("127.0.0.1")
            return withUnsafePointer(to: &address) { pointer in
                pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                    function(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
                }
            }
        }
    }
}
