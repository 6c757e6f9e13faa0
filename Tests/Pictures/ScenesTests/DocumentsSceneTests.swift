import LabSandbox
import LabViews
import Scenes
import Testing

@Suite struct DocumentsSceneTests {
    private var playground: Playground = Playground(SandboxConfiguration(shards: 2))

    init() throws {
        try playground.run(
            """
            sh.stopBalancer(); sh.enableSharding("shop", "shard-01")
            sh.shardCollection("shop.orders", { _id: 1 })
            db.orders.insertMany([{ _id: 1, items: ["tea", "mug"] }, { _id: 2, items: [{ item: "jam", n: 2 }] }])
            db.users.insertOne({ _id: 1, name: "Ada" })
            sh.splitAt("shop.orders", { _id: 2 }); sh.moveChunk("shop.orders", { _id: 2 }, "shard-02")
            """)
    }

    private var scene: DocumentsScene { playground.scene(DocumentsScene.self) }
    private var text: String { scene.lines(on: Surface(width: 200)).joined(separator: "\n") }

    @Test mutating func lightsWhatARequestUsesUntilTheDocumentsChange() throws {
        try playground.run(
            """
            measureRequest(() => { db.users.findOne(); db.orders.insertOne({ _id: 3 }) }, { budget: { shards: 1 } })
            """)
        try expectGolden(scene, "documents")
        #expect(scene.caption == "The request needs 2 shards (budget: 1).")
        try playground.run("db.users.insertOne({ _id: 2, name: 'Bo' })")
        #expect(scene.caption == "The documents on each shard.")
        #expect(text.contains("2, Bo"))
    }

    @Test(arguments: [
        ("for (let i = 0; i < 100; i++) db['c' + i].insertOne({})", "Not shown: 97 more collections."),
        ("db.users.insertOne({ list: Array(1000000).fill(0) })", "more</text>"),
        (
            "db.users.insertMany(Array.from({ length: 30 }, () => ({}))); measureRequest(() => db.users.find())",
            "and 23 more, 23 used"
        ),
        (#"db["<b>"].insertOne({ ["<i>\u001b"]: ["<script>"], long: "x".repeat(5000) })"#, "&lt;script&gt;"),
    ])
    mutating func saysWhatItLeavesOutAndKeepsNamesAsText(code: String, markup: String) throws {
        try playground.run(code)
        playground.expectUsable(scene)
        #expect(RenderedScene(scene).markup.source.contains(markup))
        #expect(!text.contains("\u{1B}"))
    }
}
