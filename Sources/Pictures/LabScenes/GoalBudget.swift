import Scenes

/// Decides in which frames of a playback the step's checks run. The others repeat the last values.
///
/// Quick checks run in every frame while the scene or their own values are changing, and otherwise after each quarter of
/// the playback. Half of a budget is available at the start, and the rest accrues as the playback proceeds. It counts
/// CPU time, so that a busy server shows the same values as an idle one.
struct GoalBudget {
    private static let secondsForAllFrames = 0.08
    /// Slower checks run after each eighth of the playback, within this budget.
    private static let maxSeconds = 0.5

    private var spentSeconds = 0.0
    private var lastProgress = 0.0
    private var latest: [SceneGoal] = []
    private var hasChanged = true

    /// - Parameter progress: From 0 to 1. The last frame is always measured.
    mutating func goals(at progress: Double, isSteady: Bool, measure: () -> [SceneGoal]) -> [SceneGoal] {
        let gap = progress - lastProgress
        let budget = gap >= 1 / 8 ? Self.maxSeconds : Self.secondsForAllFrames
        let isDue = hasChanged || !isSteady || gap >= 1 / 4
        guard progress == 1 || isDue && spentSeconds < budget * (1 + progress) / 2 else { return latest }
        let clock = ThreadClock()
        let goals = measure()
        spentSeconds += clock.elapsed / .seconds(1)
        lastProgress = progress
        hasChanged = goals != latest
        latest = goals
        return goals
    }

}
