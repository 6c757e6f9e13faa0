import LabEngine
import LabFormat
import LabSandbox
import Scenes
import SimKernel

/// The sandbox at the moment of a try or a check's run on which the stage rests.
package struct DecidingMoment: Sendable {
    let sandbox: CopyOnWrite<Sandbox>
    /// Whether the author's `when` or `peak` has chosen it. Otherwise it is the worst moment of a failure.
    package var isNamed = false

    package var seconds: Double { sandbox.value.now.inSeconds }
}

/// Looks for the deciding moment while a try runs. It only sees copies of the sandbox, so it cannot change the result.
final class MomentFinder {
    private static let second = Micros.seconds(1 as Int64)
    /// The time between two tests of `when` is this fraction of the time so far, so that a whole day takes about 500.
    private static let resolution: Int64 = 60
    /// The search ends after about a second of work.
    static let workLimit = 1_000_000
    private static let maxSamples = 48

    private let session: Session
    private let condition: String?
    private let start: Micros
    private let meter = WorkMeter(limit: workLimit)
    private var nextTest: Micros?
    private var named: DecidingMoment?
    /// Evenly spaced. Which one is worst is not known before the try's verdict.
    private var samples: [CopyOnWrite<Sandbox>] = []
    private var sampleInterval = MomentFinder.second
    private var nextSample: Micros = 0

    /// Nil unless the input is a try of a step with a scene.
    init?(for input: Input, in session: Session) {
        guard case .runTry = input, session.step.showsScene else { return nil }
        self.session = session
        condition = session.decidingCondition(of: input)
        start = session.startState(of: input).now
        nextTest = condition == nil ? nil : 0
    }

    var hasCondition: Bool { condition != nil }

    func sampler(from begin: Micros) -> WaitSampler? {
        nextTime.map { WaitSampler(from: max($0, (begin / Self.second + 1) * Self.second), sample: note) }
    }

    /// The first second in which the controls' `when` is true, or else the worst moment if a task has failed.
    func moment(given verdicts: [Verdict], in tried: Session) -> DecidingMoment? {
        if let named { return named }
        guard let failed = verdicts.first(where: { !$0.holds }), failed.part == .check else { return nil }
        let missed = failed.quantity.flatMap { $0.isMet ? nil : $0 }
        // A try may begin with a warm-up that is worse than what the task has measured.
        let excess = missed.flatMap { quantity in quantity.value.map { abs($0 - quantity.limit) } }
        var worst = WorstMoment(
            on: Stage(tried, quantities: []), missing: missed.map(SceneGoal.init), maxExcess: excess ?? .infinity)
        for sample in samples { worst.note(sample.value) }
        worst.note(tried.state.sandbox)
        return worst.moment
    }

    private var nextTime: Micros? { named == nil ? min(nextTest ?? nextSample, nextSample) : nil }

    private func note(_ sandbox: Sandbox) -> Micros? {
        if let nextTest, nextTest <= sandbox.now { test(sandbox) }
        guard nextSample <= sandbox.now else { return nextTime }
        samples.append(CopyOnWrite(sandbox))
        if samples.count > Self.maxSamples {
            samples = stride(from: 0, to: samples.count, by: 2).map { samples[$0] }
            sampleInterval *= 2
        }
        nextSample = sandbox.now + sampleInterval
        return nextTime
    }

    private func test(_ sandbox: Sandbox) {
        guard let condition else { return }
        let holds = meter.measure { session.holds(condition, in: sandbox, allowsForks: false) }
        if holds, !meter.isExhausted { named = DecidingMoment(sandbox: CopyOnWrite(sandbox), isNamed: true) }
        let interval = max((sandbox.now - start) / Self.second / Self.resolution, 1) * Self.second
        nextTest = meter.isExhausted ? nil : sandbox.now + interval
    }
}
