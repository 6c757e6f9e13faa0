import Foundation
import LabLibrary
import Storage

/// Learners solve a lab on one server. A second server shows it near the end, and again after the last inputs.
struct MovedAttempts {
    /// The requests that the second server got in one of the two rounds.
    struct Visits {
        var times: [Double] = []
        /// Totals over all attempts: the stored inputs that the server lacked, and those that it replayed.
        var missing = 0
        var replayed = 0
    }

    static let inputsBetweenVisits = 3

    let first: Visits
    let second: Visits

    init(_ setup: ServeSetup, store: BenchStore) throws {
        let home = try ServeProcess(program: setup.program, store: store)
        defer { home.stop() }
        let other = try ServeProcess(program: setup.program, store: store)
        defer { other.stop() }
        let progress = try store.open()
        let count: Int = setup.scaled(LabsFolder.bundled.ids().count)
        let learners: [BenchLearner] = try BenchLearner.join(count, at: home, lines: BenchLearner.solution)
        var typed = [Int](repeating: 0, count: learners.count)
        func move(leaving rest: Int, after earlier: Visits) throws -> Visits {
            var visits = Visits(missing: -earlier.missing)
            for (index, learner) in learners.enumerated() {
                let client: ServeClient = try learner.client(of: home)
                while typed[index] < learner.lines.count - rest {
                    try client.type(learner.lines[typed[index]], on: learner.path, version: typed[index])
                    typed[index] += 1
                }
                for summary in try progress.summaries(learner: learner.name, lab: learner.lab) {
                    visits.missing += summary.status.lines
                }
                visits.times.append(try Self.visit(learner, at: other))
            }
            visits.replayed =
                try Self.replayedInputs(at: other, expecting: earlier.replayed + visits.missing) - earlier.replayed
            return visits
        }
        let start: Visits = try move(leaving: Self.inputsBetweenVisits, after: Visits())
        (first, second) = (start, try move(leaving: 0, after: start))
    }

    private static func visit(_ learner: BenchLearner, at server: ServeProcess) throws -> Double {
        let client = try ServeClient(port: server.port)
        client.acceptsGzip = true
        client.signIn(learner.token)
        // Practice makes the worker parse the lab, which is not part of the move.
        _ = try client.page(learner.path + "?seed=1")
        return try client.page(learner.path).seconds
    }

    /// Workers report their counters once a second. One more report is awaited, in case there were more replays.
    private static func replayedInputs(at server: ServeProcess, expecting expected: Int) throws -> Int {
        for _ in 0..<100 where try server.replayedInputs() < expected { Thread.sleep(forTimeInterval: 0.1) }
        Thread.sleep(forTimeInterval: 1.5)
        return try server.replayedInputs()
    }
}
