import CloudPlatform
import Foundation
import LabEngine
import LabFormat
import LabSandbox
import Synchronization
import SystemIO

/// What a try costs the server, in every bundled step that has controls.
struct TryCost {
    private static let triesPerStep: Int = 8

    /// The positions of the measured inputs among a learner's lines.
    private struct Measured {
        let typed: Int
        let firstTry: Int
        let lastTry: Int
        /// The tries of instant controls, which come before `lastTry`.
        let instantTries: [Int]
        let hasRequests: Bool
    }

    private var typedSeconds: Double = 0
    private var trySeconds: Double = 0
    private var firstFrameSeconds: [Double] = []
    /// For the last try of each step that has the tab of requests.
    private var requestsSeconds = (moment: 0.0, playback: 0.0, steps: 0)
    private var instantTries: [(seconds: Double, name: String)] = []

    init(program: URL, store: BenchStore) throws {
        let server = try ServeProcess(program: program, store: store)
        defer { server.stop() }
        let measured = Mutex<[String: [Measured]]>([:])
        let learners = try BenchLearner.join(server.labs.count, at: server) { session in
            let script = try Self.script(session)
            measured.withLock { $0[session.plan.lab.id] = script.measured }
            return script.lines
        }
        for learner in learners {
            guard let steps = measured.withLock({ $0[learner.lab] }), let last = steps.last else { continue }
            let client = try learner.client(of: server)
            for (number, line) in learner.lines[...last.lastTry].enumerated() {
                let start = server.processes.cpuSeconds
                let answer = try client.type(line, on: learner.path, version: number)
                let cpu = server.processes.cpuSeconds - start
                if steps.contains(where: { $0.typed == number }) { typedSeconds += cpu }
                if steps.contains(where: { $0.lastTry == number }) { trySeconds += cpu }
                if steps.contains(where: { $0.instantTries.contains(number) }) {
                    instantTries.append((cpu, "\(learner.lab), \(line)"))
                }
                if steps.contains(where: { $0.lastTry == number && $0.hasRequests }) {
                    // The first playback may have been recorded during the try, so the second is measured.
                    _ = try client.get("\(learner.path)/film")
                    requestsSeconds.playback += try client.get("\(learner.path)/film").seconds
                    requestsSeconds.moment += try client.get("\(learner.path)?scene=requests").seconds
                    requestsSeconds.steps += 1
                }
                if steps.contains(where: { $0.firstTry == number }) {
                    firstFrameSeconds.append(answer.seconds + (try client.get("\(learner.path)/film").seconds))
                }
            }
        }
        firstFrameSeconds.sort()
        instantTries.sort { $0.seconds < $1.seconds }
    }

    var results: [BenchResult] {
        let steps = "\(firstFrameSeconds.count) steps with controls"
        return [
            BenchResult(
                name: "serve-try-ratio", value: trySeconds / typedSeconds, unit: "x", better: .lower, wanted: 1.2,
                conditions:
                    "CPU time of try \(Self.triesPerStep), divided by that of its commands typed as one input; sum of \(steps)"
            ),
            BenchResult(
                name: "serve-requests-ratio", value: requestsSeconds.moment / requestsSeconds.playback, unit: "x",
                better: .lower, wanted: 1.5,
                conditions:
                    "time to show the requests of a try, divided by that of its playback; sum of \(requestsSeconds.steps) steps"
            ),
            .time(
                "serve-try-frame", seconds: firstFrameSeconds[firstFrameSeconds.count * 9 / 10], wanted: 0.3,
                conditions: Conditions.with(
                    "from the first try's request to the end of its playback's download; p90 of \(steps), "
                        + "p50 \(BenchTable.figure(firstFrameSeconds[firstFrameSeconds.count / 2])) s")),
        ]
            + instantTries.suffix(1).map { slowest -> BenchResult in
                let median: String = BenchTable.figure(instantTries[instantTries.count / 2].seconds)
                return .time(
                    "serve-instant-try", seconds: slowest.seconds, wanted: 0.15,
                    conditions: Conditions.with(
                        "CPU time of the slowest of \(instantTries.count) instant tries (\(slowest.name)), p50 \(median) s"
                    ))
            }
    }

    /// Solves the lab. In a step with controls, it first types the commands of a try, and then runs the tries.
    private static func script(_ start: Session) throws -> (lines: [String], measured: [Measured]) {
        var session = start
        var measured: [Measured] = []
        @discardableResult
        func play(_ input: Input) -> Int {
            _ = session.handle(input)
            return session.journal.lines.count - 1
        }
        func restartAtControls() {
            play(.restart)
            for node in session.step.nodes {
                if case .controls = node { return }
                guard case .shell(let shell) = node else { continue }
                for command in shell.commands { play(.runShown(command.number)) }
            }
        }
        for step in start.plan.steps {
            if let block = step.controls {
                restartAtControls()
                var copy = session
                guard case .echo(let source)? = copy.handle(.runTry("")).first else {
                    throw PlainError("The controls in step \(step.number) of \(start.plan.lab.id) do not run.")
                }
                let typed = play(.command(source))
                restartAtControls()
                let defaults: Input = TrySettings(defaultsOf: block).input
                let firstTry: Int = play(defaults)
                let instant: [Int] = (block.isInstant ? block.controls : []).flatMap { control -> [Int] in
                    // About eight values, including the highest.
                    let sample = stride(from: control.options.count - 1, through: 0, by: -1 - control.options.count / 8)
                    return sample.map { play(.runTry("\(control.name)=\(control.options[$0].value)")) }
                }
                let later: [Int] = (1..<triesPerStep).map { _ in play(defaults) }
                measured.append(
                    Measured(
                        typed: typed, firstTry: firstTry, lastTry: later[later.count - 1], instantTries: instant,
                        hasRequests: !session.state.sandbox.platform.requestSources.isEmpty))
                play(.restart)
            }
            for input in [Input.solution(run: true), .check, .next] { play(input) }
        }
        return (session.journal.lines.map { $0.input.line() }, measured)
    }
}
