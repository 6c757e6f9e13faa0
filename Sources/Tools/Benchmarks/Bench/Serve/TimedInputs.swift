import Dispatch
import Foundation
import Synchronization

/// The latencies of inputs that many learners send at planned times, and of the playbacks that follow them.
struct TimedInputs {
    /// A learner's browser with a lab's page open, and what they will send from it.
    struct Plan: Sendable {
        let client: ServeClient
        let path: String
        /// The number of inputs that the page shows.
        var version: Int
        /// The times count from the start of the measurement.
        var inputs: [(seconds: Double, line: String)] = []
    }

    /// The seconds from each click to its result, sorted.
    let results: [Double]
    /// The seconds from a click to the end of its first playback's download, when the page shows a frame; sorted.
    let firstFrames: [Double]
    /// The inputs whose playback the server only offered, because it was busy.
    let offered: Int
    let cpuSeconds: Double

    /// - Parameter alwaysPlays: Whether to request a playback even if the page would not start one.
    init(_ plans: [Plan], at server: ServeProcess, alwaysPlays: Bool = false) throws {
        let (cpuAtStart, start) = (server.processes.cpuSeconds, ContinuousClock.now)
        let replies = try plans.mapInThreads { plan in
            try plan.inputs.enumerated().map { number, input -> (seconds: Double, playback: ServeClient.Answer?) in
                let due: ContinuousClock.Instant = start + .seconds(input.seconds)
                Thread.sleep(forTimeInterval: max((due - ContinuousClock.now) / .seconds(1), 0))
                let reply = try plan.client.type(input.line, on: plan.path, version: plan.version + number)
                if alwaysPlays { return (reply.seconds, try plan.client.playback(0, on: plan.path)) }
                return (reply.seconds, try plan.client.playbacks(after: reply, on: plan.path).first)
            }
        }.joined()
        cpuSeconds = server.processes.cpuSeconds - cpuAtStart
        results = replies.map(\.seconds).sorted()
        offered = replies.count { $0.playback?.isOffer == true }
        firstFrames = replies.compactMap { seconds, playback in
            playback.flatMap { $0.isOffer ? nil : seconds + $0.seconds }
        }.sorted()
    }

    /// Joins a learner for each path and opens that lab. `prepare` gets the learner's number.
    static func plans(
        on paths: [String], at server: ServeProcess,
        prepare: @escaping @Sendable (Int, inout Plan) throws -> Void = { _, _ in }
    ) throws -> [Plan] {
        // Enough to keep every worker busy.
        let slots = DispatchSemaphore(value: 4 * ProcessInfo.processInfo.activeProcessorCount)
        return try Array(paths.indices).mapInThreads { number in
            slots.wait()
            defer { slots.signal() }
            var plan = Plan(client: try ServeClient(port: server.port), path: paths[number], version: 0)
            plan.client.acceptsGzip = true
            _ = try plan.client.join("learner \(number)")
            _ = try plan.client.page(plan.path)
            try prepare(number, &plan)
            return plan
        }
    }

    /// A percentile of sorted times, with their number and median after the conditions; 0 if there are none.
    static func figure(_ name: String, _ percent: Int, of times: [Double], wanted: Double?, _ conditions: String)
        -> BenchResult
    {
        func percentile(_ percent: Int) -> Double { times.prefix(times.count * percent / 100 + 1).last ?? 0 }
        let median: String = BenchTable.figure(percentile(50))
        return .time(
            name, seconds: percentile(percent), wanted: wanted,
            conditions: Conditions.with("\(conditions); \(times.count) measured, p50 \(median) s"))
    }
}

extension Array where Element: Sendable {
    /// Like `map`, with a thread for each element, since the work is mostly waiting.
    func mapInThreads<Value: Sendable>(_ body: @escaping @Sendable (Element) throws -> Value) throws -> [Value] {
        let results = Mutex<[Result<Value, any Error>?]>(map { _ in nil })
        let group = DispatchGroup()
        for (index, element) in enumerated() {
            group.enter()
            Thread.detachNewThread {
                let result = Result { try body(element) }
                results.withLock { $0[index] = result }
                group.leave()
            }
        }
        group.wait()
        return try results.withLock { $0 }.compactMap { try $0?.get() }
    }
}
