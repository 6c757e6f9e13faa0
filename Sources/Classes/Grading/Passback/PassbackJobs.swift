package import Classroom
package import LTI
package import Storage
import Synchronization

/// The jobs that send grades to platforms and fetch their lists. They block, and are safe to run on several servers at
/// once.
package final class PassbackJobs: Sendable {
    package enum Work: Sendable, Hashable {
        /// Queues changed grades. It calls no platform.
        case regrade
        case sendScores(platform: Int64)
        case fetchLists(platform: Int64)

        fileprivate var jobName: String {
            switch self {
            case .regrade: "regrade"
            case .sendScores(let platform): "scores \(platform)"
            case .fetchLists(let platform): "lists \(platform)"
            }
        }
    }

    /// The labs of a class, which include its uploaded packs.
    package struct Labs: Sendable {
        let grader: @Sendable (LabClass) throws -> ClassGrader
        let ids: @Sendable (LabClass) throws -> Set<String>

        package init(
            grader: @escaping @Sendable (LabClass) throws -> ClassGrader,
            ids: @escaping @Sendable (LabClass) throws -> Set<String>
        ) {
            (self.grader, self.ids) = (grader, ids)
        }
    }

    /// Receives a fixed message and its details, which contain no names or secrets.
    package typealias Log = @Sendable (String, [String: String]) -> Void
    package typealias StopCondition = @Sendable () -> Bool

    let classes: ClassStore
    let labs: Labs
    let log: Log
    private let clock: @Sendable () throws -> Int64
    private let transport: ServiceClient.Transport?
    private let clients = Mutex<[Int64: ServiceClient]>([:])
    private let lastTime = Atomic<Int64>(0)

    /// Tests replace the database's clock and the network.
    package init(
        classes: ClassStore, labs: Labs, clock: (@Sendable () throws -> Int64)? = nil,
        transport: ServiceClient.Transport? = nil, log: @escaping Log
    ) {
        (self.classes, self.labs, self.transport, self.log) = (classes, labs, transport, log)
        self.clock = clock ?? { try classes.clock() }
    }

    /// Each platform has its own jobs, so that a slow one delays nothing else.
    package func dueJobs() throws -> [Job] {
        try dueWork().map { work in Job(work.jobName) { lease in try self.run(work) { lease.isCancelled } } }
    }

    package func dueWork() throws -> [Work] {
        let due = try classes.dueWork(now: now())
        let calls: [Work] = due.lists.map(Work.fetchLists) + due.scores.map(Work.sendScores)
        return (due.hasRegrades ? [.regrade] : []) + calls
    }

    package func run(_ work: Work, until shouldStop: @escaping StopCondition = { false }) throws {
        switch work {
        case .regrade: try regrade(until: shouldStop)
        case .sendScores(let platform): try sendScores(to: platform, until: shouldStop)
        case .fetchLists(let platform): try fetchLists(from: platform, until: shouldStop)
        }
    }

    func now() throws -> Int64 {
        let now: Int64 = try clock()
        lastTime.store(now, ordering: .relaxed)
        return now
    }

    /// Nil if the platform has been removed.
    func client(for id: Int64) throws -> ServiceClient? {
        let platform: LearningPlatform? = try classes.platform(id: id)?.platform
        return clients.withLock { clients in
            if clients[id]?.platform != platform { clients[id] = platform.map(makeClient) }
            return clients[id]
        }
    }

    private func makeClient(_ platform: LearningPlatform) -> ServiceClient {
        let time: @Sendable () -> Int64 = { [weak self] in self?.lastTime.load(ordering: .relaxed) ?? 0 }
        return ServiceClient(
            platform, transport: transport, key: { [classes] in try classes.signingKey(clock: time()) }, now: time)
    }

    func recordOutage(of platform: Int64, _ error: ServiceError) throws {
        guard try classes.recordOutage(of: platform, error, now: now()) else { return }
        log("Cannot use an LTI platform's services.", ["platform": String(platform), "reason": error.description])
    }

    /// An error in one class does not hold up the others.
    private func regrade(until shouldStop: StopCondition) throws {
        var failure: (any Error)?
        for var regrade in try classes.regrades(now: now()) where !shouldStop() {
            do {
                guard let labClass = try classes.labClass(id: regrade.classID) else { continue }
                let start: Int64 = try now()
                let schedule: Schedule = try classes.schedule(of: labClass)
                regrade.people = try regrade.people.map { try classes.withNamesakes($0, in: labClass.id) }
                let work = try StoredWork(of: labClass.id, in: classes, people: regrade.people)
                let grades = try ClassGrades(
                    work.visibleToLearners(in: schedule), in: schedule, by: labs.grader(labClass), now: start)
                try classes.queue(
                    grades.scores(now: start), for: regrade, schedule: grades.schedule,
                    nextChange: grades.nextChange(after: start), now: now())
            } catch {
                failure = error
            }
        }
        if let failure { throw failure }
    }
}
