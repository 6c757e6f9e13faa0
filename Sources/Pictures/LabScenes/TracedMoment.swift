import LabEngine
import LabSandbox
import LabShell
import SimKernel
import Synchronization

/// Runs an input again with its requests traced, up to one moment. It keeps the last result, which each page needs.
final class TracedMoment: Sendable {
    private let last = Mutex<DecidingMoment?>(nil)

    /// Nil if the simulation was stopped.
    ///
    /// - Parameter isEnd: Whether `time` is the end of the input, which may be after its last wait.
    func moment(at time: Micros, isEnd: Bool, of input: Input, in before: Session) -> DecidingMoment? {
        if let known = last.withLock({ $0 }), known.sandbox.value.now == time { return known }
        let stop = StopRequest(parent: .current)
        var reached: Sandbox?
        var spectator = Spectator(observesTime: false) { _, _ in }
        spectator.sampler = { _, _ in
            WaitSampler(from: isEnd || reached != nil ? .max : time, tracesRequests: true) { sandbox in
                reached = sandbox
                _ = stop.make()
                return nil
            }
        }
        var session = before
        _ = stop.watch { session.handle(input, spectator: spectator) }
        let sandbox = reached ?? session.state.sandbox
        guard sandbox.now == time else { return nil }
        let moment = DecidingMoment(sandbox: CopyOnWrite(sandbox))
        last.withLock { $0 = moment }
        return moment
    }
}
