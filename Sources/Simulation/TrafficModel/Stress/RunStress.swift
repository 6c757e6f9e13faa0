import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension TrafficWorld {
    /// How often a test's requests are counted.
    private static let stressTick: Micros = .seconds(1 as Int64)

    mutating func startStress(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let plan = try StressPlan(try arguments.options(0), name: "stress-\(stress.tests.count + 1)")
        guard stress.tests.count < StressTestRegistry.limit else {
            throw .badValue("A sandbox can have at most \(StressTestRegistry.limit) stress tests.")
        }
        guard !stress.tests.contains(where: { $0.plan.name == plan.name && !$0.hasEnded }) else {
            throw Names.inUse("stress test", plan.name)
        }
        let busy = stress.tests.filter { !$0.hasEnded }.map(\.client)
        let free = (1...StressTestRegistry.runningLimit).map { "stress-\($0)" }.first { !busy.contains($0) }
        guard let free else {
            throw .illegalOperation(
                "\(StressTestRegistry.runningLimit) stress tests are already running. Wait for one, or stop it.")
        }
        var client = plan.client
        client.name = free
        try start(client)
        _ = try takeRecords(of: free)
        stress.tests.append(StressTest(plan, client: free, began: now))
        outbox.schedule(stress.tests.count - 1, at: now + Self.stressTick)
        notify(.stressStarted, [("test", .string(plan.name)), ("to", .string(plan.client.target))])
        return ["test": .string(plan.name), "ends": .date(VirtualDate.ms(now + plan.duration))]
    }

    /// Ends a test early. Its measurements are kept, but it has no verdict.
    mutating func stopStress(_ place: Int) throws(CommandError) {
        let test = stress.tests[place]
        guard !test.hasEnded else { throw .illegalOperation("Stress test \(test.plan.name) has already ended.") }
        count(place)
        if try progress(of: test.client).isRunning { try stop(test.client) }
        finish(place, isStopped: true)
    }

    /// Counts a test's requests since the last tick, and finishes the test once its last request has ended.
    package mutating func tickStress(_ place: Int) {
        guard !stress.tests[place].hasEnded else { return }
        count(place)
        let test = stress.tests[place]
        let progress = try? progress(of: test.client)
        // Its clients were stopped from outside the test.
        if now < test.loadEnd, progress?.isRunning != true { return finish(place, isStopped: true) }
        guard now >= test.loadEnd, progress?.isRunning != true, progress?.inFlight ?? 0 == 0 else {
            outbox.schedule(place, at: now + Self.stressTick)
            return
        }
        finish(place, isStopped: false)
    }

    private mutating func count(_ place: Int) {
        let records = (try? takeRecords(of: stress.tests[place].client)) ?? []
        let closed = stress.tests[place].add(records) + stress.tests[place].closeWindows(until: now)
        stress.unsampled += closed.map { (place, $0) }
    }

    private mutating func finish(_ place: Int, isStopped: Bool) {
        stress.tests[place].finish(at: now, isStopped: isStopped)
        let test = stress.tests[place]
        var fields: [(String, BSONValue)] = [
            ("test", .string(test.plan.name)), ("state", .string(test.state(at: now).rawValue)),
        ]
        if let passed = test.hasPassed { fields.append(("passed", .bool(passed))) }
        notify(.stressEnded, fields)
    }
}
