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
}
