import Foundation
import LabEngine
import LabShell
import Synchronization
import TestSupport
import Testing

@testable import LabHosting

@Suite("Long computations")
struct ComputationTests {
    /// Computations that run until they are released or interrupted.
    private final class Work: Sendable {
        let started = Atomic(0)
        let running = Atomic(0)
        let isReleased = Atomic(false)

        func run() -> Result<Bool, HostingError> {
            started.add(1, ordering: .relaxed)
            running.add(1, ordering: .relaxed)
            defer { running.subtract(1, ordering: .relaxed) }
            let deadline = ContinuousClock.now + .seconds(testTimeoutSeconds)
            while !isReleased.load(ordering: .relaxed), !StopRequest.current.isRequested, ContinuousClock.now < deadline
            {
                usleep(10_000)
            }
            return .success(!StopRequest.current.isRequested)
        }
    }

    /// `used` is a share of the budget.
    private func computations(used: @escaping @Sendable () -> Double = { 0 }) -> Computations {
        var memory = MemoryBudget(bytes: 1_000)
        memory.used = { Int(used() * 1_000) }
        return Computations(pool: FairPool(width: 2), cache: AttemptCache(), memory: memory) {}
    }

    @Test("One learner with ten tabs gets two computations at a time, and others do not wait for them")
    func tabs() async throws {
        let (computations, work) = (computations(), Work())
        let tabs = (1...10).map { _ in Task.immediate { await computations.run(.repeatable, for: "ann", work.run) } }
        try await eventually("the computations to start") { work.started.load(ordering: .relaxed) >= 2 }
        // Jobs start in turn, so further ones of Ann would start before Bob's last.
        for _ in 1...3 { #expect(try await computations.run(.repeatable, for: "bob") { .success(2) }.get() == 2) }
        #expect(work.started.load(ordering: .relaxed) == 2)
        work.isReleased.store(true, ordering: .relaxed)
        for tab in tabs { #expect(try await tab.value.get()) }
    }

    @Test("Computations that do not fit together start again, one at a time")
    func postponed() async throws {
        let work = Work()
        let computations = computations { 0.6 * Double(work.running.load(ordering: .relaxed)) }
        let tasks = ["ann", "bob"].map { owner in Task { await computations.run(.repeatable, for: owner, work.run) } }
        try await eventually("the computations to start") { work.started.load(ordering: .relaxed) >= 3 }
        work.isReleased.store(true, ordering: .relaxed)
        for task in tasks { #expect(try await task.value.get(), "The result of an interrupted run was delivered.") }
    }

    @Test("A computation that does not fit on its own is refused")
    func refused() async throws {
        let work = Work()
        let computations = computations { 2 * Double(work.running.load(ordering: .relaxed)) }
        guard case .failure(.outOfMemory) = await computations.run(.repeatable, for: "ann", work.run) else {
            Issue.record("It was not refused.")
            return
        }
        #expect(work.started.load(ordering: .relaxed) == 2)
    }

    @Test("Stop cancels a queued input and its duplicate, and saves nothing")
    func stop() async throws {
        let (shop, work) = (try Shop(), Work())
        let pool = FairPool(width: 1, timeSlice: .seconds(testTimeoutSeconds))
        let attempt = shop.host(inputs: pool).attempt(Shop.key())
        let before = try await attempt.run("1", after: 0)
        // Blocks the pool's only thread, so that the input cannot finish before it is stopped.
        pool.enqueue(for: "bob") { _ = work.run() }
        defer { work.isReleased.store(true, ordering: .relaxed) }
        let line = "db.items.insertOne({})"
        let forms = (1...2).map { _ in Task.immediate { try await attempt.run(line, after: 1) } }
        #expect(try await attempt.stop(version: PageVersion(number: 0)) == nil, "An old page has stopped it.")
        #expect(try await attempt.stop(version: before.pageVersion) == line)
        for form in forms { await #expect(throws: HostingError.self) { try await form.value } }
        work.isReleased.store(true, ordering: .relaxed)
        await pool.run(for: "ann") {}
        #expect(try await shop.host().attempt(Shop.key()).view().live.facts == before.facts)
        #expect(try await attempt.run("2", after: 1).exchanges.map(\.text) == ["1", "2"])
    }

    @Test("Stop is answered although the computation ignores it")
    func abandoned() async throws {
        let (computations, work) = (computations(), Work())
        let input = PendingInput(text: "", version: PageVersion(number: 0))
        let task = Task { await computations.run(.input(input), for: "ann") { StopRequest().watch(work.run) } }
        try await eventually("the computations to start") { work.started.load(ordering: .relaxed) == 1 }
        input.isStopRequested.store(true, ordering: .sequentiallyConsistent)
        computations.stopRequestedInputs()
        if case .failure(.stopped) = await task.value {} else { Issue.record("It was not stopped.") }
        #expect(work.running.load(ordering: .relaxed) == 1)
        work.isReleased.store(true, ordering: .relaxed)
    }
}
