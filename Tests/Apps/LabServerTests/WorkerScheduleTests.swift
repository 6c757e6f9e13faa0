import LabHosting
import Storage
import Testing

@testable import LabServer

@Suite("Which worker gets a request")
struct WorkerScheduleTests {
    private let now = ContinuousClock.now

    /// Shared worker 1 has crashed with request N of each person N. The latest is in worker 2, and so on.
    private func crashed(people: ClosedRange<Int>) -> WorkerSchedule {
        var schedule = WorkerSchedule(sharedWorkers: 1)
        for person in people { schedule.add(request: person, of: PersonID(number: Int64(person)), now: now) }
        _ = schedule.takeActions()
        schedule.ended(worker: 1, .crashed, now: now)
        return schedule
    }

    @Test("Only the request that crashes on its own fails, and its sender stays isolated for a while")
    func culprit() {
        var schedule = crashed(people: 1...2)
        #expect(
            schedule.takeActions() == [
                .start(worker: 2), .start(worker: 3), .send(request: 2, worker: 2, isRepeated: true),
                .send(request: 1, worker: 3, isRepeated: true),
            ])
        schedule.answered(request: 2)
        schedule.ended(worker: 3, .crashed, now: now)
        #expect(schedule.takeActions() == [.retire(worker: 2), .fail(request: 1, .crashed)])
        schedule.add(request: 3, of: 2, now: now)
        schedule.add(request: 4, of: 1, now: now)
        schedule.answered(request: 4)
        schedule.add(request: 5, of: 1, now: now)
        schedule.answered(request: 5)
        schedule.add(request: 6, of: 1, now: now + .seconds(WorkerSchedule.isolationHours * 3_600))
        #expect(
            schedule.takeActions() == [
                .start(worker: 4), .send(request: 3, worker: 4, isRepeated: false),
                .start(worker: 5), .send(request: 4, worker: 5, isRepeated: false),
                .send(request: 5, worker: 5, isRepeated: false), .send(request: 6, worker: 4, isRepeated: false),
            ])
    }

    @Test("Requests suspected of a crash take turns in a few workers")
    func turns() {
        var schedule = crashed(people: 1...6)
        #expect(schedule.takeActions().count == 2 * WorkerSchedule.maxIsolatedWorkers)
        schedule.answered(request: 6)
        #expect(schedule.takeActions() == [.send(request: 2, worker: 2, isRepeated: true)])
    }

    @Test("One person's requests are told apart")
    func siblings() {
        var schedule = crashed(people: 1...1)
        schedule.add(request: 2, of: 1, now: now)
        _ = schedule.takeActions()
        schedule.ended(worker: 2, .crashed, now: now)
        schedule.ended(worker: 3, .crashed, now: now)
        #expect(
            schedule.takeActions() == [
                .start(worker: 3), .send(request: 1, worker: 3, isRepeated: true), .fail(request: 1, .crashed),
                .start(worker: 4), .send(request: 2, worker: 4, isRepeated: true),
            ])
    }

    @Test("A worker that is killed or cannot start is not the request's fault, but it is not retried forever")
    func unavailable() {
        var schedule = crashed(people: 1...1)
        for worker in 2...4 { schedule.ended(worker: worker, .unavailable, now: now) }
        #expect(
            schedule.takeActions().suffix(2) == [
                .send(request: 1, worker: 4, isRepeated: true), .fail(request: 1, .unavailable),
            ])
        schedule.add(request: 2, of: 1, now: now)
        schedule.add(request: 3, of: 2, now: now)
        #expect(schedule.takeActions().last == .send(request: 3, worker: 5, isRepeated: false))
    }

    @Test("Requests that do not fit in memory together are retried one at a time, and others do not wait for them")
    func sharedMemory() {
        var schedule = crashed(people: 1...5)
        _ = schedule.takeActions()
        for worker in 2...4 { schedule.ended(worker: worker, .outOfMemory, now: now) }
        #expect(
            schedule.takeActions() == [
                .start(worker: 6), .send(request: 1, worker: 6, isRepeated: true),
                .start(worker: 7), .send(request: 5, worker: 7, isRepeated: true),
            ])
        // A later request of the same person does not keep the worker exclusive.
        schedule.add(request: 6, of: 5, now: now)
        schedule.answered(request: 5)
        schedule.answered(request: 4)
        #expect(
            schedule.takeActions() == [
                .send(request: 6, worker: 7, isRepeated: false),
                .start(worker: 8), .send(request: 4, worker: 8, isRepeated: true),
                .retire(worker: 8), .start(worker: 9), .send(request: 3, worker: 9, isRepeated: true),
            ])
        schedule.add(request: 7, of: 4, now: now)
        #expect(schedule.takeActions() == [.start(worker: 10), .send(request: 7, worker: 10, isRepeated: false)])
    }

    @Test("A request fails for lack of memory only if it does not fit beside the shared workers")
    func ownMemory() {
        var schedule = crashed(people: 1...2)
        #expect(schedule.workerToKill(sizes: [2: 30, 3: 20], cap: 50) == nil)
        #expect(schedule.workerToKill(sizes: [2: 31, 3: 20], cap: 50) == 2)
        schedule.ended(worker: 2, .outOfMemory, now: now)
        #expect(schedule.takeActions().last == .send(request: 2, worker: 4, isRepeated: true))
        schedule.add(request: 3, of: 3, now: now)
        #expect(schedule.takeActions().first == .start(worker: 5))
        // Worker 3 is isolated, 4 is exclusive, and 5 is shared.
        #expect(schedule.workerToKill(sizes: [3: 5, 4: 30, 5: 20], cap: 50) == 3)
        #expect(schedule.workerToKill(sizes: [3: 5, 4: 31, 5: 20], cap: 50) == 4)
        #expect(schedule.workerToKill(sizes: [3: 5, 4: 20, 5: 30], cap: 50) == 5)
        schedule.ended(worker: 4, .outOfMemory, now: now)
        #expect(schedule.takeActions() == [.fail(request: 2, .outOfMemory)])
    }

    @Test("There is a worker for each core, as long as each has room for a full sandbox")
    func plan() {
        #expect(WorkerPlan(memoryBytes: 24 << 30, cores: 2).count == 2)
        #expect(WorkerPlan(memoryBytes: 6 << 30, cores: 16).count == 2)
        #expect(WorkerPlan(memoryBytes: 1 << 30, cores: 2).count == 1)
        #expect(WorkerPlan(memoryBytes: 6 << 30, cores: 2).workerBudget.bytes == 2_304 << 20)
    }
}
