import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import NIOCore
import SimKernel
import Storage
import TestSupport
import Testing

@testable import LabServer

/// Sends random forms and query strings, none of which solves the lab or asks for its solution to be run.
@Suite("Random requests")
struct FuzzTests {
    private static let requestsPerSeed = 250

    private static let lab =
        Site.lab.replacing("{{1 | a number}}", with: "{{731 | a number}}")
        .replacing("countDocuments()", with: "countDocuments({ _id: 731 })")
        .replacing("points: 4", with: "points: 5") + """


            ```quiz points=1
            ask: What is the item's id?
            answer: 700 + 31
            ```

            ```hint
            Insert an item.
            ```
            """

    @Test(
        "No request causes a server error or earns points without help being recorded",
        arguments: UInt64(1)...sampled(1, full: 4))
    func requests(seed: UInt64) async throws {
        let site = try Site(text: Self.lab)
        var random = RandomRequests(generator: Generator(seed: seed))
        var versions: [String: String] = [:]
        var statuses: Set<Int> = []
        for _ in 0..<Self.requestsPerSeed {
            let address = random.address()
            let (path, body) = random.request(to: address, version: versions[address] ?? "0")
            let headers = random.chance(80) ? ["X-Fetched": "1"] : [:]
            let answer = try await site.send(
                body == nil ? .get : .post, path, headers, RequestBody(buffer: ByteBuffer(string: body ?? "")))
            try #require(answer.status < 500, "\(path) \(body ?? "")")
            statuses.insert(answer.status)
            if !answer.version.isEmpty { versions[address] = answer.version }
        }
        #expect(site.log.messages.isEmpty)
        #expect(statuses.isSuperset(of: [200, 303, 400, 404, 409]))
        #expect(try site.storedLines().count > 10)
        for summary in try site.host.store.summaries() {
            let lines = try site.host.store.lines(of: summary.attempt)
            let hasRevealed = lines.contains { $0.input == .reveal(1) }
            #expect(hasRevealed || summary.status.points == 0, "\(lines.map(\.input))")
            // Only the server knows this value.
            #expect(!lines.contains { $0.input.line().contains("731") }, "\(lines.map(\.input))")
        }
    }
}

private struct RandomRequests {
    var generator: Generator

    private static let numbers = [
        "0", "1", "1", "1", "2", "-1", "\(Int.min)", "\(Int.max)", "\(UInt64.max)", "4194304", "17592186044416",
        "99999999999999999999", "1e308", "-0", "+1", "1.5", "NaN", "\u{663}", "",
    ]
    private static let texts = [
        "", " ", "1,1", ",", "x", "\"", "<b>", "\0", "\r\n", "\u{1F600}", "../..", "{", "1 + 1",
    ]
    private static let words = TypedLine.inputWords.filter { $0 != "solution" } + TypedLine.viewWords + ["", "wrong"]

    mutating func chance(_ percent: UInt64) -> Bool { generator.next() % 100 < percent }

    private mutating func pick(_ values: [String]) -> String { values[Int(generator.next() % UInt64(values.count))] }

    private mutating func value() -> String { pick(chance(75) ? Self.numbers : Self.texts) }

    /// The query that selects an attempt.
    mutating func address() -> String {
        if chance(85) { return pick(["", "", "mode=challenge", "mode=demo", "course=Group+A", "seed=7"]) }
        return "\(pick(["mode", "seed", "course", "from", "play"]))=\(LabAddress.encoded(value()))"
    }

    /// The body is nil for a GET.
    mutating func request(to address: String, version: String) -> (path: String, body: String?) {
        guard chance(80) else {
            let name = pick(["step", "show", "n", "line"])
            let argument = name == "show" ? "goal" : LabAddress.encoded(value())
            return (
                "/labs/sample/shop\(pick(["", "", "/film", "/complete", "/output", "/file"]))?\(address)&\(name)=\(argument)",
                nil
            )
        }
        let action =
            chance(35) ? "line" : pick(LabAction.Kind.allCases.map(\.rawValue) + ["demonstrate", "leave-copy", ""])
        var fields = [("do", action), ("n", chance(90) ? version : value()), ("line", line())]
        for name in ["number", "value", "choice", "choice", "attempt", "blank-\(pick(Self.numbers))"] where chance(50) {
            fields.append((name, value()))
        }
        let body = fields.map { "\(LabAddress.encoded($0))=\(LabAddress.encoded($1))" }.joined(separator: "&")
        return ("/labs/sample/shop?\(address)", body + (chance(5) ? pick(["&%", "&=%FF", "&&", "%2"]) : ""))
    }

    private mutating func line() -> String {
        if chance(20) { return value() }
        let unit = pick(["", "", "s", "d"])
        return ":\(pick(Self.words))" + (chance(80) ? " \(value())\(unit)" : "") + (chance(40) ? " \(value())" : "")
    }
}
