import LabViews
import Scenes
import Testing

@Suite struct RaceSceneTests {
    private var playground: Playground = Playground()

    private mutating func race(_ body: String, more: String = "") throws -> RaceScene {
        try playground.run(
            """
            function signUp(_id) {
              \(body)
            }
            const request = id => ({ title: "signs up account " + id, run: () => signUp(id) })
            const always = () => db.users.countDocuments() < 2
              || { problem: "Stored twice.", collection: "users", documents: db.users.find().toArray() }
            testRace({ a: request(1), b: request(2), always, \(more) })
            """)
        return playground.scene(RaceScene.self)
    }

    @Test mutating func drawsTheFailingOrder() throws {
        playground.expectUsable(playground.scene(RaceScene.self))
        let scene = try race("if (db.users.findOne()) return\ndb.users.insertOne({ _id, email: 'eve@x.test' })")
        try expectGolden(scene, "race")
        #expect(!IndexScene.isAvailable(in: playground.sandbox), "No other scene draws the test's queries")
    }

    @Test mutating func aPassCountsTheOrdersAndClaimsNoProof() throws {
        let scene = try race("db.users.insertOne({ _id: 1 })")
        #expect(scene.caption == "No failure in 4 orders of events. That is not a proof: B always ran in one piece.")
        playground.expectUsable(scene)
    }

    @Test(arguments: [
        ("$set: { 'reviews.1.name': 'Eve' }", "1: reviews.1.name: Ada -> Eve"),
        ("$push: { reviews: { name: 'Cy' } }", "1: reviews.2: none -> {Cy}"),
        ("$push: { tags: 'b' }", "1: tags [a] -> [a, b]"),
    ])
    mutating func namesANestedChange(update: String, change: String) throws {
        try playground.run("db.products.insertOne({ _id: 1, tags: ['a'], reviews: [{ name: 'Bo' }, { name: 'Ada' }] })")
        let scene = try race("db.products.updateOne({ _id: 1 }, { \(update) })")
        #expect(scene.lines(on: Surface(width: 200)).joined().contains(change))
    }

    @Test mutating func longHistoriesAndOddNamesFit() throws {
        let scene = try race(
            #"for (let i = 0; i < 30; i++) db["c\u001b".repeat(30) + i % 5].insertOne({ ["k\u001b"]: "v".repeat(500) })"#,
            more: "setup: () => db.users.insertOne({}), later: [() => db.users.insertOne({})]")
        playground.expectUsable(scene)
        let text = scene.lines(on: Surface()).joined()
        #expect(text.contains("Already stored"))
        #expect(text.contains("7 more steps"))
        #expect(!text.contains("\u{1B}"))
    }
}
