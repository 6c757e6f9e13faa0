import LabEngine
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
        defer { site.remove() }
        let answer = try await site.post("\(Self.shop)?mode=\(mode)", ["do": "demonstrate", "n": "0"])
        #expect(answer.status == status)
        #expect(answer.version == version)
    }

    @Test(
        "A number that is out of range is refused",
        arguments: ["answer", "reveal", "play", "fill"], [Int.min, -1, 0, 2, .max])
    func numbers(action: String, number: Int) async throws {
        let site = try Site()
        defer { site.remove() }
        var fields = ["do": action, "number": "\(number)", "value": "1", "n": "0"]
        if action == "fill" { fields["blank-\(number)"] = "1" }
        #expect(try await site.post(Self.shop, fields).status == 200)
        #expect(try site.storedLines().map(\.record.refused) == [true])
    }
}
