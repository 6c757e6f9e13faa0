import Testing

@Suite struct NameLimitTests {
    private static let setup = #"const name = "Z" + "\u0301\u0316".repeat(100); "#

    @Test(arguments: [
        "sh.shardCollection('shop.k', { [name]: 1 })", "sh.addShard(name)", "db[name]()", "wait(name)",
        "db.getCollection(name).findOne()", "traffic.balancer('lb', { to: [name] })", "'x'.normalize(name)",
    ])
    func refusesALongRunOfCombiningMarksInAName(source: String) {
        var bench = Bench()
        #expect(bench.run(Self.setup + source).contains("more than 30 combining marks"))
    }

    @Test func comparesALongRunWithinTheStepLimit() {
        var bench = Bench()
        #expect(bench.run(#"const run = "Z" + "\u0301\u0323".repeat(200000); run.localeCompare("zz")"#) == "-1")
    }

    @Test func storesSuchARunAsAValue() {
        var bench = Bench()
        #expect(bench.run(Self.setup + "db.t.insertOne({ name }); db.t.findOne({ name }).name.length") == "201")
    }
}
