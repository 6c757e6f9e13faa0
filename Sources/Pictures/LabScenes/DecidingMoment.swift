import LabEngine
import LabSandbox
import SimKernel

/// The sandbox at the first second of a try in which the `when` of its controls is true, or the like in a check.
package struct DecidingMoment: Sendable {
    let sandbox: CopyOnWrite<Sandbox>

    package var seconds: Double { sandbox.value.now.inSeconds }
}

/// Looks for the deciding moment while a try runs. It only sees copies of the sandbox, so it cannot change the result.
final class MomentFinder {
    private static let second = Micros.seconds(1 as Int64)
    /// The time between two samples is this fraction of the time so far, so that a whole day takes about 500.
    private static let resolution: Int64 = 60
    /// The search ends after about a second of work.
    static let workLimit = 1_000_000

    private(set) var moment: DecidingMoment?

    private let session: Session
    private let condition: String
    private let start: Micros
    private let meter = WorkMeter(limit: workLimit)
    private var nextSample: Micros? = 0

    /// Nil unless the input is a try of controls that have a `when`.
    init?(for input: Input, in session: Session) {
        guard let condition = session.decidingCondition(of: input) else { return nil }
        self.session = session
        self.condition = condition
        start = session.startState(of: input).now
    }

    func sampler(from begin: Micros) -> WaitSampler? {
        nextSample.map { WaitSampler(from: max($0, (begin / Self.second + 1) * Self.second), sample: test) }
    }

    /// Returns the time of the next sample.
    private func test(_ sandbox: Sandbox) -> Micros? {
        let holds = meter.measure { session.holds(condition, in: sandbox, allowsForks: false) }
        if holds, !meter.isExhausted { moment = DecidingMoment(sandbox: CopyOnWrite(sandbox)) }
        let interval = max((sandbox.now - start) / Self.second / Self.resolution, 1) * Self.second
        nextSample = holds || meter.isExhausted ? nil : sandbox.now + interval
        return nextSample
    }
}
