import BSON
import CloudPlatform
import LabSandbox
import QueryLanguage
import SimKernel
import Testing

@Suite("A wait with an observer")
struct WatchedWaitTests {
    @Test("A sampler sees the times that it asks for, and changes nothing")
    func sampler() throws {
        var sampled = Sandbox(SandboxConfiguration(), seed: 1)
        _ = try sampled.call("load.start", [["namespace": "a.b"]])
        var (plain, early) = (sampled, sampled)
        var samples: [Sandbox] = []
        let sampler = WaitSampler(from: 30_000_000) { sandbox in
            samples.append(sandbox)
            return sandbox.now + 30_000_000
        }
        try sampled.wait(90_000_000, sampler: sampler)
        try plain.wait(90_000_000)
        try early.wait(30_000_000)
        #expect(samples.map(\.now) == [30_000_000, 60_000_000, 90_000_000])
        #expect(samples.first?.stateHash() == early.stateHash())
        #expect(sampled.stateHash() == plain.stateHash())
    }

    /// A replay has no observer, and must reach the same state.
    @Test("Reaches the memory limit at the same time as a wait without an observer")
    func memoryLimit() throws {
        var configuration = SandboxConfiguration(memoryLimitBytes: 100_000)
        // A realistic oplog drops the batches before they fill the memory.
        configuration.models.hasRealisticOplog = false
        var watched = Sandbox(configuration, seed: 1)
        _ = try watched.call("load.start", [["namespace": "a.b"]])
        var plain = watched
        #expect(throws: CommandError.self) { try plain.wait(.hours(2)) }
        #expect(throws: CommandError.self) { try watched.wait(.hours(2), each: { _ in true }) }
        #expect(plain.now > .minutes(1))
        #expect(watched.now == plain.now)
        #expect(watched.stateHash() == plain.stateHash())
    }
}
