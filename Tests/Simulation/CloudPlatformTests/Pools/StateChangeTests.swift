import Testing

@testable import CloudPlatform

@Suite struct StateChangeTests {
    /// The drivers' specification: a node that is shutting down loses its pool, one that changed its state keeps it.
    @Test(
        arguments: [
            (91, .shuttingDown), (11_600, .shuttingDown), (11_602, .changed), (189, .changed), (10_107, .changed),
            (13_435, .changed), (13_436, .changed), (112, nil),
        ] as [(Int32, StateChange?)])
    func codes(code: Int32, change: StateChange?) {
        #expect(StateChange(code: code) == change)
    }
}
