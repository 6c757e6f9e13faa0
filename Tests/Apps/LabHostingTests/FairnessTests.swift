import Dispatch
import LabHosting
import Synchronization
import TestSupport
import Testing

@Suite("A learner whose command takes long")
struct FairnessTests {
    /// Work that ends only after other learners were served, and reports if they never are.
    private final class LongWork: Sendable {
        private let others = DispatchSemaphore(value: 0)
        private let (began, beginning) = AsyncStream.makeStream(of: Void.self)

        func run() {
            beginning.yield()
            #expect(others.wait(timeout: .now() + .seconds(testTimeoutSeconds)) == .success, "Nobody else was served.")
        }

        func hasBegun() async {
            for await _ in began { return }
        }

        func end() { others.signal() }
    }

    @Test("Others get the only slot after a while")
    func place() async {
        let pool = FairPool(width: 1)
        let work = LongWork()
        async let long: Void = pool.run(for: "ann") { work.run() }
        await work.hasBegun()
        await pool.run(for: "bob") { work.end() }
        await long
    }

    @Test("An owner's further jobs wait while a few long ones run")
    func share() async {
        let pool = FairPool(width: 1, timeSlice: .milliseconds(2))
        let works: [LongWork] = (0..<FairPool.maxPerOwner).map { _ in LongWork() }
        let order = Order()
        let long = works.map { work in Task.immediate { await pool.run(for: "ann") { work.run() } } }
        for work in works { await work.hasBegun() }
        let further = Task.immediate { await pool.run(for: "ann") { order.note("ann") } }
        await pool.run(for: "bob") { order.note("bob") }
        for work in works { work.end() }
        for task in long + [further] { await task.value }
        #expect(order.owners == ["bob", "ann"])
    }

    @Test("A job is reported at the pool's CPU limit")
    func cpuLimit() async {
        let work = LongWork()
        let end: @Sendable () -> Void = { work.end() }
        await FairPool(cpuLimit: (seconds: 0, whenExceeded: end)).run(for: "ann") { work.run() }
    }

    @Test("Pages and short commands of others are answered meanwhile")
    func attempts() async throws {
        let shop = try Shop()
        let work = LongWork()
        let inputs = FairPool(width: 1)
        let host = shop.host(inputs: inputs)
        async let slow: Void = inputs.run(for: "ann") { work.run() }
        await work.hasBegun()
        let attempt = host.attempt(Shop.key("bob"))
        #expect(try await attempt.view().live.exchanges.isEmpty)
        #expect(try await attempt.run("db.items.insertOne({ _id: 1 })", after: 0).exchanges.count == 1)
        work.end()
        await slow
    }

    @Test("An owner with many waiting jobs gets one turn like everybody else")
    func turns() async {
        let pool = FairPool(width: 1, timeSlice: .seconds(testTimeoutSeconds))
        let work = LongWork()
        let order = Order()
        async let first: Void = pool.run(for: "cai") { work.run() }
        await work.hasBegun()
        // Each of these tasks has queued its job when the next one begins.
        let tasks = ["ann", "ann", "ann", "bob"].map { owner in
            Task.immediate { await pool.run(for: owner) { order.note(owner) } }
        }
        work.end()
        for task in tasks { await task.value }
        await first
        #expect(order.owners == ["ann", "bob", "ann", "ann"])
    }
}

private final class Order: Sendable {
    private let noted = Mutex<[String]>([])
    var owners: [String] { noted.withLock { $0 } }
    func note(_ owner: String) { noted.withLock { $0.append(owner) } }
}
