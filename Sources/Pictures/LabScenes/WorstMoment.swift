import LabSandbox
import Scenes
import SimKernel

/// Finds the sample of a failed run that shows the failure best.
///
/// That is where the task's quantity is furthest beyond its limit. Otherwise it is where the scene shows a failure, and
/// its level is furthest from the first one.
struct WorstMoment {
    private enum Evidence: Comparable {
        case failure(distance: Double)
        case missedGoal(excess: Double)
    }

    /// These only grow, so they are highest when the failure is over.
    private static let totals: Set<String> = ["failed", "lost"]

    private(set) var moment: DecidingMoment?

    private let stage: Stage
    private let goal: SceneGoal?
    private var firstLevel: Double?
    private var worst: Evidence?

    /// - Parameter goal: The quantity of the task that has failed, if it is missed.
    init(on stage: Stage, missing goal: SceneGoal?) {
        self.stage = stage
        self.goal = goal
    }

    mutating func note(_ sandbox: Sandbox) {
        guard !stage.scene.showsHistory else { return }
        let scene = type(of: stage.scene).init(showing: sandbox, focus: stage.focus)
        firstLevel = firstLevel ?? scene.level?.value
        // Of equal samples, the last has the most losses to show.
        guard let evidence = evidence(in: scene), evidence >= worst ?? evidence else { return }
        worst = evidence
        moment = DecidingMoment(sandbox: CopyOnWrite(sandbox))
    }

    private func evidence(in scene: any Scene) -> Evidence? {
        let level = scene.level
        if let goal, let measure = goal.measure, !Self.totals.contains(measure) {
            if let own = level?.measure == measure ? level : scene.level(of: measure) {
                // A task that asks for a long latency is still about the slowest moment.
                if goal.isMinimum, own.unit == "ms" { return .missedGoal(excess: own.value) }
                let excess = goal.isMinimum ? goal.limit - own.value : own.value - goal.limit
                if excess > 0 { return .missedGoal(excess: excess) }
            } else if !scene.headlines.contains(where: { $0.measure == measure && $0.isFailure }) {
                // Failed requests do not explain why a goal such as a budget is missed.
                return nil
            }
        }
        guard level?.isFailing ?? false || scene.captionIsFailure else { return nil }
        return .failure(distance: abs((level?.value ?? 0) - (firstLevel ?? 0)))
    }
}
