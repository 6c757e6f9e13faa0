import Testing

@Suite("Facts about the server, mongosh and the platform")
struct FactTests {
    static let facts =
        Fact.configDocuments + Fact.replies + Fact.balancing + Fact.mongoshOutput + Fact.loads + Fact.cloud
        + Fact.pictures

    @Test("Each fact prints its expected output", arguments: facts)
    func holds(_ fact: Fact) {
        #expect(fact.printed(prepared: true) == fact.prints)
    }

    @Test("A fact that needs setup does not hold without it", arguments: facts.filter(\.needsIt))
    func canFail(_ fact: Fact) {
        #expect(fact.printed(prepared: false) != fact.prints)
    }

    @Test("Fact names are unique")
    func names() {
        #expect(Set(Self.facts.map(\.name)).count == Self.facts.count)
    }
}
