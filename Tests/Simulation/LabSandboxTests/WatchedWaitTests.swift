import BSON
import LabSandbox
import QueryLanguage
import SimKernel
import Testing

@Suite("A wait with an observer")
struct WatchedWaitTests {
    /// A replay has no observer, and must reach the same state.
    @Test("Reaches the memory limit at the same time as a wait without an observer")
    func memoryLimit() throws {
        var watched = Sandbox(SandboxConfiguration(memoryLimitBytes: 100_000), seed: 1)
        _ = try watched.call("load.start", [["namespace": "a.b"]])
        var plain = watched
        #expect(throws: CommandError.self) { try plain.wait(.hours(2)) }
        #expect(throws: CommandError.self) { try watched.wait(.hours(2), each: { _ in true }) }
        #expect(plain.now > .minutes(1))
        #expect(watched.now == plain.now)
        #expect(watched.stateHash() == plain.stateHash())
    }
}
