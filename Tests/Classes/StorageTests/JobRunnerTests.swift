import Dispatch
import SQLDatabase
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import Storage

@Suite struct JobRunnerTests {
    /// A server with one job, which runs until it is cancelled.
    private final class Server: Sendable {
        let runner: JobRunner
        let starts = Atomic(0)
        let ends = Atomic(0)

        init(_ store: DataStore) { runner = JobRunner(store: store) { Issue.record("\($0): \($1)") } }

        var job: Job {
            Job("job") { [self] lease in
                starts.add(1, ordering: .sequentiallyConsistent)
                try eventually("the job's cancellation") { lease.isCancelled }
                ends.add(1, ordering: .sequentiallyConsistent)
            }
        }

        func waitFor(starts: Int, ends: Int) throws {
            try eventually("\(starts) starts and \(ends) ends") {
                self.starts.load(ordering: .sequentiallyConsistent) == starts
                    && self.ends.load(ordering: .sequentiallyConsistent) == ends
            }
        }
    }

    private let store: DataStore

    init() throws { store = try TestStore.open() }

    private func holder() throws -> String? {
        try store.read { try String.fetchOne($0, sql: "SELECT holder FROM lease") }
    }

    @Test("A job waits for another server's lease, takes over, stops when it loses the lease, and releases it")
    func takeoverAndShutdown() throws {
        let server = Server(store)
        #expect(try store.acquireLease("job", holder: "other", seconds: 3_600))
        let polls = Atomic(0)
        server.runner.poll(for: "test") {
            polls.add(1, ordering: .sequentiallyConsistent)
            return [server.job]
        }
        try eventually("two polls") { polls.load(ordering: .sequentiallyConsistent) >= 2 }
        let starts = server.starts.load(ordering: .sequentiallyConsistent)
        try #require(starts == 0)

        try store.write { try $0.execute(sql: "UPDATE lease SET expires = 0") }
        try server.waitFor(starts: 1, ends: 0)
        #expect(try holder() != "other")

        try store.write { try $0.execute(sql: "UPDATE lease SET holder = 'other', expires = expires + 3600") }
        try server.waitFor(starts: 1, ends: 1)
        try store.releaseLease("job", holder: "other")
        try server.waitFor(starts: 2, ends: 1)

        server.runner.stop()
        try server.waitFor(starts: 2, ends: 2)
        server.runner.submit(server.job)
        try eventually("the lease's release") { try server.runner.queue.sync(execute: holder) == nil }
    }

    @Test("Shutdown releases the lease of a job that does not return")
    func abandonedJob() throws {
        let runner = Server(store).runner
        let gate = DispatchSemaphore(value: 0)
        defer { gate.signal() }
        runner.submit(Job("job") { _ in _ = gate.wait(timeout: .now() + .seconds(testTimeoutSeconds)) })
        try eventually("the lease") { try holder() != nil }
        runner.stop()
        #expect(try runner.queue.sync(execute: holder) == nil)
    }

    @Test("A restart cancels the running job and then runs it again")
    func restart() throws {
        let server = Server(store)
        defer { server.runner.stop() }
        server.runner.submit(server.job)
        server.runner.submit(server.job, restarting: true)
        try server.waitFor(starts: 2, ends: 1)
    }
}
