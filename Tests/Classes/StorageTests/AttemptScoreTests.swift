import LabEngine
import Storage
import Testing

@Suite("The attempt with the most points before the deadline counts")
struct AttemptScoreTests {
    /// Each attempt is a list of times and the points from then on.
    private func best(_ attempts: [[(clock: Int64, points: Int)]], deadline: Int64? = nil) -> [Int] {
        let scores = attempts.map { changes in
            let lines = changes.map { change in
                var line = Samples.line(1, points: change.points)
                line.clock = change.clock
                return line
            }
            return AttemptScore(history: Activity(lines).history, passedSteps: 0, deadline: deadline)
        }
        return scores.indices.best { scores[$0] }.map { [$0, scores[$0].points] } ?? []
    }

    @Test("Later work does not displace points that were on time")
    func deadline() {
        let attempts: [[(clock: Int64, points: Int)]] = [[(10, 15)], [(30, 25)]]
        #expect(best(attempts, deadline: 20) == [0, 15])
        #expect(best(attempts, deadline: 30) == [1, 25])
        #expect(best(attempts) == [1, 25])
    }

    @Test("With equal points the attempt that reached them first wins; without points, the last one")
    func ties() {
        #expect(best([[(10, 3)], [(30, 3)]]) == [0, 3])
        #expect(best([[], []]) == [1, 0])
    }

    @Test("Help taken after the deadline costs nothing")
    func laterHelp() {
        #expect(best([[(10, 5), (30, 4)]], deadline: 20) == [0, 5])
    }
}
