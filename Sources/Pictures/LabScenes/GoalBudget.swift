/// Decides in which frames of a playback the step's checks run. The others repeat the last values.
///
/// Quick checks run in every frame. Half of a budget is available at the start, and the rest accrues as the playback
/// proceeds. It counts CPU time, so that a busy server shows the same values as an idle one.
struct GoalBudget {
    private static let secondsForAllFrames = 0.08
    /// Slower checks run after each eighth of the playback, within this budget.
    private static let maxSeconds = 0.5

    private var spentSeconds = 0.0
    private var lastProgress = 0.0

    /// - Parameter progress: From 0 to 1. The last frame is always measured.
    mutating func measure(at progress: Double, _ body: () -> Void) {
        let budget = progress - lastProgress >= 1 / 8 ? Self.maxSeconds : Self.secondsForAllFrames
        guard progress == 1 || spentSeconds < budget * (1 + progress) / 2 else { return }
        let clock = ThreadClock()
        body()
        spentSeconds += clock.elapsed / .seconds(1)
        lastProgress = progress
    }

}
