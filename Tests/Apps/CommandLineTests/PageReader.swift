import Foundation
import TestSupport

/// An HTTP client for a local server, with one connection per request.
struct PageReader {
    let port: Int
    /// A learner's cookie, if the site needs one.
    var cookie = ""

    struct Answer {
        let status: Int
        let text: String

        /// The attempt's version, which the forms of a lab's page submit.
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
        let connection = try LoopbackConnection(port: port)
        connection.write(
            "\(request) HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\nConnection: close\r\nX-Fetched: 1\r\nCookie: \(cookie)\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)"
        )
        let text = try connection.read()
        return Answer(status: Int(text.dropFirst(9).prefix(3)) ?? 0, text: text)
    }
}
