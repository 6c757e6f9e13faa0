import Dispatch
import Foundation
import LabEngine
import Synchronization
import SystemIO

/// A class at work in all labs, while its instructor has the dashboard open.
struct BusyClass {
    /// The sorted latencies of the successful requests, and the number of failures.
    struct Outcome: Sendable {
        /// Pages and inputs.
        var times: [Double] = []
        /// Pages, and inputs without a playback.
        var shortTimes: [Double] = []
        var playbackTimes: [Double] = []
        var offeredPlaybacks = 0
        var failures = 0
        var learners = 0

        func percentile(_ percent: Int) -> Double { times[times.count * percent / 100] }
    }

    static let ordinaryInputs = "inserts, queries, short waits and checks"
    static let secondsBetweenRequests = 2.0
    /// The maximum number of inputs per learner.
    static let maxInputs = 11
    private static let seconds = 30.0
    private static let secondsBetweenUpdates = 1.0

    let outcome: Outcome
    private let learners: [BenchLearner]
    private let program: URL
    private let store: BenchStore

    init(
        _ setup: ServeSetup, store: BenchStore, size: Int = 500, isNoisy: Bool = false,
        lines: @Sendable (Session) throws -> [String]
    ) throws {
        let server = try ServeProcess(program: setup.program, store: store)
        defer { server.stop() }
        (program, self.store) = (setup.program, store)
        learners = try BenchLearner.join(setup.scaled(size), at: server, lines: lines)
        let noisy: NoisyLearner? = isNoisy ? try NoisyLearner(at: server, labPath: learners[0].path) : nil
        defer { noisy?.stop() }
        outcome = try Self.work(learners, at: server)
        guard !outcome.times.isEmpty else {
            throw PlainError("The benchmarked server did not answer any requests.", kind: .bug)
        }
    }

    private static func work(_ learners: [BenchLearner], at server: ServeProcess) throws -> Outcome {
        let clients = try learners.concurrentMap { try $0.client(of: server) }
        let total = Mutex(Outcome())
        let (group, start) = (DispatchGroup(), ContinuousClock.now)
        for (number, (learner, client)) in zip(learners, clients).enumerated() {
            group.enter()
            Thread.detachNewThread {
                let delay = secondsBetweenRequests * Double(number) / Double(learners.count)
                let own = work(learner, client, firstRequest: number, from: start + .seconds(delay))
                total.withLock { total in
                    total.times += own.times
                    total.shortTimes += own.shortTimes
                    total.playbackTimes += own.playbackTimes
                    total.offeredPlaybacks += own.offeredPlaybacks
                    total.failures += own.failures
                }
                group.leave()
            }
        }
        let instructor = try server.instructor()
        while group.wait(timeout: .now() + secondsBetweenUpdates) == .timedOut {
            guard let instructor, (try? instructor.page(ServeProcess.dashboard)) == nil else { continue }
            total.withLock { $0.failures += 1 }
        }
        return total.withLock {
            Outcome(
                times: $0.times.sorted(), shortTimes: $0.shortTimes.sorted(), playbackTimes: $0.playbackTimes.sorted(),
                offeredPlaybacks: $0.offeredPlaybacks, failures: $0.failures, learners: learners.count)
        }
    }

    /// Seven in ten requests are inputs. Requests follow a fixed schedule, so a slow server does not get less load.
    private static func work(
        _ learner: BenchLearner, _ client: ServeClient, firstRequest: Int, from start: ContinuousClock.Instant
    ) -> Outcome {
        var outcome = Outcome()
        var inputs = 0
        for (number, offset) in zip(firstRequest..., stride(from: 0, to: seconds, by: secondsBetweenRequests)) {
            Thread.sleep(forTimeInterval: max((start + .seconds(offset) - ContinuousClock.now) / .seconds(1), 0))
            let answer: ServeClient.Answer?
            var playbacks: [ServeClient.Answer]? = []
            switch number % 10 {
            case 0: answer = try? client.page(learner.path)
            case 5: answer = try? client.page("/")
            case 7: answer = try? client.page("\(learner.path)/complete?line=sh.")
            default:
                let line = inputs < learner.lines.count ? learner.lines[inputs] : "sh.status()"
                answer = try? client.type(line, on: learner.path, version: inputs)
                playbacks = answer.flatMap { try? client.playbacks(after: $0, on: learner.path) }
                inputs += 1
            }
            guard let answer, let playbacks else {
                outcome.failures += 1
                break
            }
            outcome.times.append(answer.seconds)
            if playbacks.isEmpty { outcome.shortTimes.append(answer.seconds) }
            outcome.playbackTimes += playbacks.filter { !$0.isOffer }.map(\.seconds)
            outcome.offeredPlaybacks += playbacks.count(where: \.isOffer)
        }
        return outcome
    }

    /// Requests the pages of up to 100 learners from a freshly started server. Returns the times, sorted.
    func returnTimes() throws -> [Double] {
        let server = try ServeProcess(program: program, store: store)
        defer { server.stop() }
        let client = try ServeClient(port: server.port)
        client.signIn(learners[0].token)
        _ = try client.page("/")
        return try learners.prefix(100).map { learner in
            client.signIn(learner.token)
            return try client.page(learner.path).seconds
        }.sorted()
    }
}

extension Array where Element: Sendable {
    /// Like `map`, on all cores.
    func concurrentMap<Value: Sendable>(_ body: @Sendable (Element) throws -> Value) throws -> [Value] {
        let results = Mutex<[Result<Value, any Error>?]>(map { _ in nil })
        DispatchQueue.concurrentPerform(iterations: count) { index in
            let result = Result { try body(self[index]) }
            results.withLock { $0[index] = result }
        }
        return try results.withLock { $0 }.compactMap { try $0?.get() }
    }
}
