import LabEngine
import LabHosting
import Storage
import Testing

@testable import LabServer

@Suite("Actions on a lab's page")
struct ActionTests {
    private static let shop = "/labs/sample/shop"

    @Test(
        "Only demo mode plays the solution",
        arguments: [("lab", 403, "0"), ("challenge", 403, "0"), ("demo", 200, "1")])
    func demonstrate(mode: String, status: Int, version: String) async throws {
        let site = try Site()
        let answer = try await site.post("\(Self.shop)?mode=\(mode)", ["do": "demonstrate", "n": "0"])
        #expect(answer.status == status)
        #expect(answer.version == version)
    }

    @Test(
        "A number that is out of range is refused",
        arguments: ["answer", "reveal", "play", "fill"], [Int.min, -1, 0, 2, .max])
    func numbers(action: String, number: Int) async throws {
        let site = try Site()
        var fields = ["do": action, "number": "\(number)", "value": "1", "n": "0"]
        if action == "fill" { fields["blank-\(number)"] = "1" }
        #expect(try await site.post(Self.shop, fields).status == 200)
        #expect(try site.storedLines().map(\.record.refused) == [true])
    }

    @Test(
        "Nothing on the copy reaches the attempt itself",
        arguments: [
            ["do": "line", "line": ":solution run"], ["do": "line", "line": ":solution"],
            ["do": "line", "line": ":hint"], ["do": "line", "line": ":reveal 1"], ["do": "line", "line": ":check"],
            ["do": "line", "line": ":next"], ["do": "line", "line": ":answer 1"], ["do": "check"], ["do": "hint"],
            ["do": "next"], ["do": "solution"], ["do": "reveal"], ["do": "answer", "value": "1"],
        ])
    func copy(fields: [String: String]) async throws {
        let site = try Site()
        let version = try await site.post(Self.shop, ["do": "copy"]).version
        let answer = try await site.post(Self.shop, fields.merging(["n": version]) { $1 })
        #expect(answer.status == 409)
        #expect(answer.body.contains("Only commands and undo work on a copy."))
        #expect(answer.version == version)
        #expect(try site.storedLines().isEmpty)
    }

    @Test("A space in a query may be written as + or as %20")
    func plus() async throws {
        let site = try Site()
        _ = try await site.post("\(Self.shop)?course=Group%20A", ["do": "line", "line": "let total = 1", "n": "0"])
        #expect(try await site.get("\(Self.shop)/complete?course=Group+A&line=1+%2B+tot").body == #"["total"]"#)
        #expect(try site.host.store.summaries().count == 1)
    }
}
