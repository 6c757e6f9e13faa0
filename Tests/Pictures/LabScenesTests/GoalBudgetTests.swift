import Scenes
import Testing

@testable import LabScenes

@Suite struct GoalBudgetTests {
    private func measuredFrames(isSteady: (Int) -> Bool = { _ in true }, value: (Int) -> Int) -> [Int] {
        var budget = GoalBudget()
        var measured: [Int] = []
        for frame in 0...16 {
            _ = budget.goals(at: Double(frame) / 16, isSteady: isSteady(frame)) {
                measured.append(frame)
                return [
                    SceneGoal(figure: "\(value(frame))", label: "", limitText: "", limit: 0, isMet: false, measure: nil)
                ]
            }
        }
        return measured
    }

    @Test func measuresOncePerQuarterWhileNothingChanges() {
        #expect(measuredFrames(value: { _ in 1 }) == [0, 1, 5, 9, 13, 16])
    }

    @Test func measuresEveryFrameWhileTheValueChanges() {
        #expect(measuredFrames(value: { $0 }) == Array(0...16))
    }

    @Test func measuresAsSoonAsTheSceneChanges() {
        #expect(measuredFrames(isSteady: { $0 != 3 }, value: { $0 < 3 ? 1 : 2 }) == [0, 1, 3, 4, 8, 12, 16])
    }
}
