import LabLibrary
import Progress

/// Learners solve a lab on one server. A second server shows it near the end, and again after the last inputs.
struct MovedAttempts {
    /// The requests that reached the second server at one of these two moments.
    struct Visits {
        var times: [Double] = []
        /// In all attempts together: the stored inputs that the server lacked, and those that it replayed.
        var missing = 0
        var replayed = 0
    }

    static let inputsBetweenVisits = 3

    private(set) var first = Visits()
    private(set) var second = Visits()

    init(_ setup: ServeSetup, store: BenchStore) throws {
        let home = try ServeProcess(program: setup.program, store: store)
        defer { home.stop() }
        let other = try ServeProcess(program: setup.program, store: store)
        defer { other.stop() }
        let progress = try store.open()
        let count: Int = setup.scaled(LabsFolder.bundled.ids().count)
        for learner in try BenchLearner.join(count, at: home, lines: BenchLearner.solution) {
            var (typed, known) = (0, 0)
            func move(after inputs: Int, _ visits: inout Visits) throws {
                let client: ServeClient = try learner.client(of: home)
                while typed < inputs {
                    try client.type(learner.lines[typed], on: learner.path, version: typed)
                    typed += 1
                }
                let stored: Int = try progress.summaries(learner: learner.name, lab: learner.lab).reduce(0) {
                    try $0 + progress.lines(of: $1.attempt).count
                }
                try Self.visit(learner, at: other, &visits)
                visits.missing += stored - known
                known = stored
            }
            try move(after: learner.lines.count - Self.inputsBetweenVisits, &first)
            try move(after: learner.lines.count, &second)
        }
    }

    private static func visit(_ learner: BenchLearner, at server: ServeProcess, _ visits: inout Visits) throws {
        let client = try ServeClient(port: server.port)
        client.acceptsGzip = true
        client.signIn(learner.token)
        // Practice makes the worker parse the lab, which is not part of the move.
        _ = try client.page(learner.path + "?seed=1")
        let before: Int = try server.replayedInputs()
        visits.times.append(try client.page(learner.path).seconds)
        visits.replayed += try server.replayedInputs() - before
    }
}
