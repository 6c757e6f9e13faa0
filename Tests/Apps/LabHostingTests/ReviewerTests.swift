import Foundation
import LabEngine
import LabLibrary
import Storage
import TestSupport
import Testing

@testable import LabHosting

@Suite("Replaying attempts for the staff")
struct ReviewerTests {
    private func reviewer(_ store: DataStore, in folder: URL, maxBytes: Int = 1 << 30) -> AttemptReviewer {
        let labs = LabProvider(LabSearchPath(from: folder), store: store)
        return AttemptReviewer(host: LabHost(store: store, source: .library(labs)), labs: labs, maxBytes: maxBytes)
    }

    /// Returns the stored attempt, and the facts after each number of inputs.
    private func work(_ count: Int, by learner: String = "ann", in shop: Shop) async throws -> (
        SavedAttempt, [[String]]
    ) {
        let attempt = shop.host().attempt(Shop.key(learner))
        var facts = [try await attempt.view().live.facts]
        for number in 0..<count {
            facts.append(try await attempt.run("db.items.insertOne({ _id: \(number) })", after: number).facts)
        }
        return (try #require(shop.store.summaries(learner: learner).first).attempt, facts)
    }

    @Test("Stepping shows what the learner saw, without replaying from the start each time")
    func stepping() async throws {
        let shop = try Shop()
        let (saved, facts) = try await work(60, in: shop)
        let reviewer = reviewer(shop.store, in: shop.folder)
        for position in Array((0...60).reversed()) + Array(0...60) {
            #expect(try await reviewer.review(saved, at: position, for: "staff").live.facts == facts[position])
        }
        #expect(reviewer.usage.playedLines <= 4 * 60)
    }

    @Test("The cache is bounded", arguments: [(1 << 30, 4), (1, 1)])
    func bounded(maxBytes: Int, attempts: Int) async throws {
        let shop = try Shop()
        let reviewer = reviewer(shop.store, in: shop.folder, maxBytes: maxBytes)
        for learner in ["a", "b", "c", "d", "e"] {
            let (saved, facts) = try await work(3, by: learner, in: shop)
            #expect(try await reviewer.review(saved, at: 1, for: "staff").live.facts == facts[1])
        }
        #expect(reviewer.usage.attempts == attempts)
    }

    @Test("An attempt keeps its edition when the lab has changed, and can be read while it is locked")
    func oldEdition() async throws {
        let shop = try Shop()
        let (saved, facts) = try await work(1, in: shop)
        let changed = SampleLab.shop.replacing("shards: 2", with: "shards: 3")
        try changed.write(to: shop.folder.appending(path: "labs/sample/shop.md"), atomically: false, encoding: .utf8)
        let lock = try shop.store.lock(saved)
        defer { lock?.release() }
        #expect(try await reviewer(shop.store, in: shop.folder).review(saved, for: "staff").live.facts == facts[1])
        #expect(try shop.store.summaries().map(\.attempt) == [saved])
    }

    @Test("A journal that stops replaying is shown up to there, and its other inputs are listed")
    func damaged() async throws {
        let shop = try Shop()
        let (saved, facts) = try await work(2, in: shop)
        let last = try #require(shop.store.lines(of: saved).last)
        var line = last
        (line.n, line.input) = (3, .command("db.items.drop()"))
        try shop.store.append(line, after: last, to: saved)
        let review = try await reviewer(shop.store, in: shop.folder).review(saved, for: "staff")
        #expect(review.live.facts == facts[2])
        #expect(review.unreplayedInputs.map(\.text) == ["db.items.drop()"])
    }

    @Test("Work of a released version is shown with its points, and stays as it is", arguments: ["0.1.0", "0.2.0"])
    func released(version: String) async throws {
        let shop = try Shop()
        let folder = shop.folder.appending(path: "released")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try FileManager.default.copyItem(
            at: Checkout.released.appending(path: "\(version)/progress.sqlite"),
            to: folder.appending(path: DataStore.fileName))
        let store = try DataStore(folder: folder)
        let before = try store.summaries(lab: "scale-out/overview")
        let summary = try #require(before.max { $0.status.points < $1.status.points })
        let review = try await reviewer(store, in: shop.folder).review(summary.attempt, for: "staff")
        #expect(review.unreplayedInputs.isEmpty && review.inputs.contains { $0.outcome == .passed })
        #expect(review.inputs.reduce(0) { $0 + $1.addedPoints } == summary.status.points)
        #expect(review.inputs.contains { !$0.verdicts.isEmpty })
        #expect(review.live.session.points == summary.status.points)
        #expect(try store.summaries(lab: "scale-out/overview") == before)
    }
}
