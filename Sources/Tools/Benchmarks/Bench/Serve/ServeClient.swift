import Foundation
import SystemIO

/// A learner's browser: one connection, one request at a time. Only one thread may use it at a time.
final class ServeClient: @unchecked Sendable {
    struct Answer {
        let status: Int
        let head: String
        let body: [UInt8]
        let seconds: Double

        /// Whether a busy server has declined to start a playback. The page then offers a button.
        var isOffer: Bool { status == 503 }
    }

    private let port: Int
    private var descriptor: Int32 = -1
    private var lastUse = ContinuousClock.now
    private var cookie = ""
    /// The parts of the last reply to an input, which the next one may leave out.
    private var parts = "-"
    private var rest: [UInt8] = []
    /// Whether to ask for gzip, as browsers do. Bodies then stay compressed.
    var acceptsGzip = false
    /// Whether requests come from a page's script.
    var usesScripts = true

    init(port: Int) throws {
        self.port = port
        try openConnection()
    }

    private func openConnection() throws {
        if descriptor >= 0 { close(descriptor) }
        descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let status = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard status == 0 else { throw PlainError("Cannot connect to the benchmarked server.", kind: .bug) }
        var isOn: Int32 = 1
        setsockopt(descriptor, Int32(IPPROTO_TCP), TCP_NODELAY, &isOn, socklen_t(MemoryLayout<Int32>.size))
    }

    deinit { close(descriptor) }

    /// Returns the value of the new learner's cookie.
    func join(_ name: String) throws -> String { try saveCookie(of: post("/name", [("name", name)])) }

    func openLink(_ path: String) throws { _ = try saveCookie(of: get(path)) }

    private func saveCookie(of answer: Answer) throws -> String {
        guard let cookie = answer.head.firstMatch(of: /[Ss]et-[Cc]ookie: shardlab-\d+=([^;]+)/) else {
            throw PlainError("Cannot sign in to the benchmarked server.", kind: .bug)
        }
        signIn(String(cookie.1))
        return String(cookie.1)
    }

    func signIn(_ token: String) {
        cookie = "shardlab-\(port)=\(token)"
        parts = "-"
    }

    func get(_ path: String) throws -> Answer { try send("GET \(path)", "") }

    func signOut() { cookie = "" }

    /// Like `get`, but throws unless the status is 200.
    func page(_ path: String) throws -> Answer { try Self.successful(get(path), path) }

    /// Types a line into the shell of a lab's page, which shows `version`.
    @discardableResult
    func type(_ line: String, on path: String, version: Int) throws -> Answer {
        try Self.successful(post(path, [("do", "line"), ("n", "\(version)"), ("line", line)]), path)
    }

    /// Sends the draft of a written answer.
    func save(_ text: String, at path: String) throws { _ = try Self.successful(send("POST \(path)", text), path) }

    private static func successful(_ answer: Answer, _ path: String) throws -> Answer {
        guard answer.status == 200 else {
            throw PlainError("The benchmarked server answered \(path) with \(answer.status).", kind: .bug)
        }
        return answer
    }

    /// Sends a form as the pages' script does.
    func post(_ path: String, _ fields: [(String, String)]) throws -> Answer {
        let parts = fields.map { "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")" }
        return try send("POST \(path)", parts.joined(separator: "&"))
    }

    private func send(_ request: String, _ body: String) throws -> Answer {
        let text: String =
            "\(request) HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\nCookie: \(cookie)\r\n"
            + (usesScripts ? "X-Fetched: 1\r\n" : "")
            + (body.isEmpty ? "" : "X-Parts: \(parts)\r\n")
            + (acceptsGzip ? "Accept-Encoding: gzip\r\n" : "")
            + "Content-Length: \(body.utf8.count)\r\n\r\n\(body)"
        // The server closes a connection that has been idle for a minute.
        if ContinuousClock.now - lastUse > .seconds(45) { try openConnection() }
        defer { lastUse = .now }
        let start = ContinuousClock.now
        var sent = Array(text.utf8)[...]
        while !sent.isEmpty {
            let count = sent.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
            guard count > 0 else { throw Self.broken }
            sent.removeFirst(count)
        }
        let head = try readHead()
        let length = Self.field("content-length: ", in: head).flatMap { Int($0) } ?? 0
        if !body.isEmpty { parts = Self.field("x-parts: ", in: head) ?? "-" }
        while rest.count < length { try readMore() }
        let seconds = (ContinuousClock.now - start) / .seconds(1)
        defer { rest.removeFirst(length) }
        return Answer(
            status: Int(head.dropFirst(9).prefix(3)) ?? 0, head: head, body: Array(rest.prefix(length)),
            seconds: seconds)
    }

    /// Avoids a regular expression, which would take CPU time away from the server.
    private static func field(_ name: String, in head: String) -> String? {
        let lines = head.lowercased().utf8.split { $0 == UInt8(ascii: "\r") || $0 == UInt8(ascii: "\n") }
        return lines.first { $0.starts(with: name.utf8) }.flatMap { String($0.dropFirst(name.count)) }
    }

    private func readHead() throws -> String {
        let end = Array("\r\n\r\n".utf8)
        while true {
            if let place = rest.firstRange(of: end) {
                defer { rest.removeFirst(place.upperBound) }
                return String(decoding: rest[..<place.lowerBound], as: UTF8.self)
            }
            try readMore()
        }
    }

    private func readMore() throws {
        var part = [UInt8](repeating: 0, count: 65_536)
        let count = read(descriptor, &part, part.count)
        guard count > 0 else { throw Self.broken }
        rest += part.prefix(count)
    }

    private static var broken: PlainError {
        PlainError("The benchmarked server closed the connection.", kind: .bug)
    }

    /// Loads the playbacks that a browser plays after this reply to an input: that of a wait, or those of all forks.
    /// The last one may be an offer.
    func playbacks(after reply: Answer, on path: String) throws -> [Answer] {
        let page = ((try? Gzip.decompress(reply.body)) ?? reply.body) + [0]
        func contains(_ text: String) -> Bool {
            page.withUnsafeBufferPointer { $0.baseAddress.flatMap { strstr($0, text) } != nil }
        }
        guard contains(" data-new>") || contains(" data-new data-incident>") else { return [] }
        let forks = (0...).prefix { contains("data-run=\"\($0)\" data-fork") }.count
        var answers: [Answer] = []
        for run in 0..<max(forks, 1) where answers.last?.isOffer != true { answers.append(try playback(run, on: path)) }
        return answers
    }

    /// Requests a playback as the page does when it starts one by itself.
    func playback(_ run: Int, on path: String) throws -> Answer {
        let answer: Answer = try get("\(path)/film?run=\(run)")
        return answer.isOffer ? answer : try Self.successful(answer, "\(path)/film")
    }
}
