import Foundation
import LabEngine
import SQLDatabase
import Storage
import Synchronization
import TestSupport
import Testing

@testable import LabHosting

@Suite("An input that runs on another server")
struct RemoteStopTests {
    /// Takes all of a host's computations for the learner, so that inputs wait without using a core.
    private final class Blockade: Sendable {
        private let isOver = Atomic(false)
        private let started = Atomic(0)

        init(_ two: TwoHosts) async throws {
            for _ in 1...Computations.maxPerLearner {
                Task { await two.hosts[0].computations.run(.repeatable, for: "ann") { .success(self.block()) } }
            }
            try await eventually("the computations to start") {
                started.load(ordering: .relaxed) == Computations.maxPerLearner
            }
        }

        func end() { isOver.store(true, ordering: .relaxed) }

        private func block() {
            started.add(1, ordering: .relaxed)
            let deadline = ContinuousClock.now + .seconds(testTimeoutSeconds)
            while !isOver.load(ordering: .relaxed), ContinuousClock.now < deadline { usleep(10_000) }
        }
    }

    private func isStopped(_ form: Task<LiveAttempt, any Error>) async -> Bool {
        if case .failure(HostingError.stopped) = await form.result { true } else { false }
    }

    @Test("The page shows it, Stop ends it, and the same input can then run again")
    func stop() async throws {
        let two = try TwoHosts()
        let page = try await two.a.run("1", after: 0).pageVersion
        let blockade = try await Blockade(two)
        defer { blockade.end() }
        let form = Task { try await two.a.run("'slow'", after: 1) }
        try await eventually("the announcement") { try await two.b.view().running == "'slow'" }
        #expect(try await two.b.stop(version: PageVersion(number: 0)) == nil, "An old page has stopped it.")
        #expect(try await two.b.stop(version: page) == "'slow'")
        #expect(try await two.b.view().running == nil)

        let again = Task { try await two.a.run("'slow'", after: 1) }
        try await eventually("the second announcement") { try await two.b.view().running != nil }
        blockade.end()
        #expect(await isStopped(form))
        #expect(try await again.value.exchanges.count == 2)
        #expect(try await two.b.view().running == nil)
    }

    @Test("Stop works before the input has been announced")
    func early() async throws {
        let two = try TwoHosts()
        let page = try await two.a.run("1", after: 0).pageVersion
        let blockade = try await Blockade(two)
        defer { blockade.end() }
        // Only the first form of an attempt is announced.
        two.a.slot.state.withLock { $0.pending.append(PendingInput(text: "", version: PageVersion(number: 9))) }
        let form = Task { try await two.a.run("'slow'", after: 1) }
        var waiting: PendingInput? { two.a.slot.state.withLock { $0.pending.dropFirst().first } }
        try await eventually("the input to read the store") {
            waiting?.startedAfter(StopSignal(token: "", version: 0)) == true
        }
        #expect(try await two.b.stop(version: page) == nil)
        try await eventually("the input to stop") { waiting == nil }
        blockade.end()
        #expect(await isStopped(form))
    }

    @Test("What a dead server has announced is not shown once the input is stored, or the announcement has expired")
    func dead() async throws {
        let two = try TwoHosts()
        try await two.a.run("1", after: 0)
        func announce(version: Int) throws {
            let input = RunningInput(token: "dead", version: version, inputs: 1, text: "2")
            try two.shop.store.send([(two.a.key.scratch, .running(input))])
        }
        try announce(version: 0)
        #expect(try await two.b.view().running == nil)
        try announce(version: 1)
        #expect(try await two.b.view().running == "2")
        try two.shop.store.write { try $0.execute(sql: "UPDATE running_input SET expires = 1") }
        #expect(try await two.b.view().running == nil)
    }
}
