import TestSupport
import Testing

@testable import LabServer

@Suite("Acting in the scene, and parts that appear later")
struct SceneActionTests {
    private static let lab = """
        ---
        title: The Shop
        scene: shards
        database: shop
        ---
        ```shell setup
        sh.stopBalancer()
        sh.shardCollection("shop.orders", { name: 1 })
        db.orders.insertMany(["Ada", "Ben", "Cy"].map(name => ({ name })))
        wait("5s")
        ```
        ## Divide it
        ```step
        parts: [shop.orders, tiles]
        wait: 1m
        reveal: [keys, tasks, clock]
        ```
        Use `sh.moveRange`.
        ```check "Shared"
        cluster.where("shop.orders")["shard-02"] == 1
        ```
        Use `sh.splitAt` on [the axis](scene:keys).
        ```check "Split"
        cluster.chunks("shop.orders").length > 1
        ```
        Let time pass.
        ```shell
        wait("2s")
        ```
        """
    private static let split = #"sh.splitAt("shop.orders", { name: "Cy" })"#

    private func page(after lines: String...) async throws -> String { try await Site.page(of: Self.lab, after: lines) }

    /// What the button with this title runs.
    private func line(_ title: String, on page: String) throws -> String {
        let button = page.matches(of: /<button name="line" value="([^"]*)"[^>]*>([^<]*)/).first { $0.2 == title }
        return String(try #require(button).1).replacing("&quot;", with: "\"")
    }

    private func clock(_ page: String) throws -> Substring {
        try #require(page.firstMatch(of: /id="clock"[^>]*>([^<]*)/)).1
    }

    @Test func aChangeAndItsWaitAreOneInput() async throws {
        let start = try await page()
        let action = try line("Split before Cy", on: start)
        #expect(action == Self.split + #"; wait("1m")"#)
        #expect(try line("List all chunks", on: start) == #"cluster.chunks("shop.orders")"#)
        #expect(!start.contains(#"value="undo""#))
        #expect(try await page(after: action).contains(#"value="undo""#))
        let undone = try await page(after: action, ":undo")
        #expect(try clock(undone) == clock(start))
        #expect(undone.contains("Split before Cy"))
    }

    @Test func aRefusedMoveShowsItsErrorAndDoesNotWait() async throws {
        let forbid = #"db.adminCommand({ removeShard: "shard-02" })"#
        let before = try await page(after: forbid)
        let after = try await page(after: forbid, line("Move it to shard-02", on: page()))
        #expect(after.contains("MongoServerError"))
        #expect(try clock(after) == clock(before))
    }

    @Test func aTypedChangeIsOfferedTheWait() async throws {
        let wait = try await line("Wait 1m", on: page(after: Self.split))
        #expect(try await !page(after: Self.split, wait).contains("Wait 1m"))
    }

    @Test(arguments: [
        ("1 + 1", "keys clock task-check-2"), (split, "clock"), (split + #"; wait("1m")"#, "clock"),
        (#"wait("3s")"#, "keys task-check-2"), (":1", "keys task-check-2"), (":check", "keys clock"),
    ])
    func typingAheadRevealsWhatItAffects(line: String, hidden: String) async throws {
        #expect(try await page(after: line).firstMatch(of: /data-hidden="([^"]*)"/)?.1 == hidden[...])
    }

    @Test func cardsNameWhatTheyIntroduce() async throws {
        #expect(try await page().matches(of: /data-reveals="([^"]*)"/).map { $0.1 } == ["keys task-check-2", "clock"])
    }

    @Test(arguments: [("db.orders.find()", false), (split, true)])
    func aPictureGivesWayToTheSceneAfterAWrite(line: String, showsScene: Bool) async throws {
        let table = "\n```table\ntitle: Shards\nrows: cluster.shards()\nplace: scene\n```\n"
        let page = try await Site.page(of: Self.lab.replacing("[keys,", with: "[scene,") + table, after: [line])
        #expect(page.contains("data-scene=") == showsScene)
    }
}
