import LabSandbox
import Scenes
import SimKernel

/// Finds the sample of a failed run that shows the failure best.
///
/// That is where the task's quantity is furthest beyond its limit. Otherwise it is where the scene shows a failure, and
/// its level is furthest from the first one. Failing that, a run that ends idle is shown at its highest level.
struct WorstMoment {
    private enum Evidence: Comparable {
        case load(Double)
        case failure(distance: Double)
        case missedGoal(excess: Double)
    }

    private let stage: Stage
    private let goal: SceneGoal?
    private let maxExcess: Double
    private var firstLevel: Double?
    private var worst: (evidence: Evidence, moment: DecidingMoment)?
    private var isIdle = false

    /// - Parameters:
    ///   - goal: The quantity of the task that has failed, if it is missed.
    ///   - maxExcess: Samples that miss the limit by this much or more are equally bad.
    init(on stage: Stage, missing goal: SceneGoal?, maxExcess: Double = .infinity) {
        self.maxExcess = maxExcess
        self.stage = stage
        self.goal = goal
    }

    var moment: DecidingMoment? {
        if case .load? = worst?.evidence, !isIdle { return nil }
        return worst?.moment
    }

    mutating func note(_ sandbox: Sandbox) {
        guard !stage.scene.showsHistory else { return }
        let scene = type(of: stage.scene).init(showing: sandbox, focus: stage.focus)
        firstLevel = firstLevel ?? scene.level?.value
        isIdle = scene.level?.isOver ?? true
        // Of equal samples, the last has the most losses to show.
        guard let evidence = evidence(in: scene), evidence >= worst?.evidence ?? evidence else { return }
        worst = (evidence, DecidingMoment(sandbox: CopyOnWrite(sandbox)))
    }

    private func evidence(in scene: any Scene) -> Evidence? {
        let level = scene.level
        if level?.isOver ?? false { return nil }
        // A total is highest when the failure is over.
        if let goal, let measure = goal.measure, !Headline.totals.contains(measure) {
            if let own = level?.measure == measure ? level : scene.level(of: measure) {
                let excess = goal.isMinimum ? goal.limit - own.value : own.value - goal.limit
                if excess > 0 { return .missedGoal(excess: min(excess, maxExcess)) }
            } else if !scene.headlines.contains(where: { $0.measure == measure && $0.isFailure }) {
                // Failed requests do not explain why a goal such as a budget is missed.
                return nil
            }
        }
        guard scene.showsFailure else { return level.map { .load($0.value) } }
        return .failure(distance: abs((level?.value ?? 0) - (firstLevel ?? 0)))
    }
}
