import Storage

/// Decides which worker gets which request, and what happens when a worker ends. It does no I/O.
///
/// A person's requests go to the same shared worker. When that ends, everybody with a request in it is a suspect, and
/// their requests are repeated in isolated workers, which serve one person at a time. A request that ends such a worker
/// fails, and its sender stays out of the shared workers for a while.
///
/// The memory cap applies to all workers together, so an isolated worker that is killed to enforce it may not be at
/// fault. Its requests are postponed and then repeated in a new, exclusive worker. Only one worker is exclusive at a
/// time, and the other isolated workers are killed first if that frees enough memory.
struct WorkerSchedule {
    enum Action: Equatable {
        case start(worker: Int)
        case send(request: Int, worker: Int, isRepeated: Bool)
        case retire(worker: Int)
        case fail(request: Int, WorkerFailure)
    }

    private struct Job {
        let person: PersonID
        /// Nil while the request is queued.
        var worker: Int?
        var isRepeated = false
        /// Whether it needs an exclusive worker.
        var isPostponed = false
        /// How many isolated workers ended while running this request, excluding the kill that postponed it.
        var strikes = 0
    }

    private struct IsolatedWorker {
        let id: Int
        /// The person it is serving, or served last.
        var person: PersonID
        var isBusy = true
        /// Whether it is running postponed requests.
        var isExclusive = false
    }

    static let maxIsolatedWorkers = 4
    static let isolationHours = 12
    private static let maxStrikes = 3

    private var jobs: [Int: Job] = [:]
    /// The ids of the shared workers; nil for one that has exited. The next request replaces it.
    private var shared: [Int?]
    private var isolated: [IsolatedWorker] = []
    /// The open requests of the people who are isolated now, oldest first.
    private var isolatedJobs: [PersonID: [Int]] = [:]
    /// The isolated people who are waiting for a worker.
    private var queue: [PersonID] = []
    /// When each person's isolation ends.
    private var culprits: [PersonID: ContinuousClock.Instant] = [:]
    private var lastWorker = 0
    private var actions: [Action] = []

    init(sharedWorkers: Int) {
        shared = Array(repeating: nil, count: sharedWorkers)
        replaceEndedWorkers()
    }

    mutating func replaceEndedWorkers() {
        for index in shared.indices where shared[index] == nil { shared[index] = startWorker() }
    }

    /// Returns the actions that were queued since the last call, in order.
    mutating func takeActions() -> [Action] { exchange(&actions, with: []) }

    mutating func add(request: Int, of person: PersonID, now: ContinuousClock.Instant) {
        jobs[request] = Job(person: person)
        if let until = culprits[person], until <= now { culprits[person] = nil }
        if culprits[person] != nil || isolatedJobs[person] != nil {
            isolate(request, of: person)
            return advance()
        }
        let index = Int(person.number.magnitude % UInt64(shared.count))
        let worker = shared[index] ?? startWorker()
        shared[index] = worker
        send(request, to: worker)
    }

    mutating func answered(request: Int) {
        guard let person = jobs.removeValue(forKey: request)?.person, isolatedJobs[person] != nil else { return }
        isolatedJobs[person]?.removeAll { $0 == request }
        advance()
    }

    mutating func ended(worker: Int, _ failure: WorkerFailure, now: ContinuousClock.Instant) {
        // The latest come first: a long-running request is the likely cause, and will be slow again.
        let lost = jobs.filter { $0.value.worker == worker }.sorted { $0.key > $1.key }
        for (request, _) in lost {
            jobs[request]?.worker = nil
            jobs[request]?.isRepeated = true
        }
        if let index = shared.firstIndex(of: worker) {
            shared[index] = nil
            for (request, job) in lost { isolate(request, of: job.person) }
        } else if let index = isolated.firstIndex(where: { $0.id == worker }) {
            let ended: IsolatedWorker = isolated.remove(at: index)
            if !lost.isEmpty, failure == .outOfMemory, !ended.isExclusive {
                for (request, _) in lost { jobs[request]?.isPostponed = true }
                queue.append(ended.person)
            } else if !lost.isEmpty {
                strike(lost.map(\.key), of: ended.person, failure, now: now)
            }
        }
        advance()
    }

    /// Nil if the workers are within the memory cap. `sizes` has the bytes that each worker uses.
    func workerToKill(sizes: [Int: Int], cap: Int) -> Int? {
        let excess: Int = sizes.values.reduce(0, +) - cap
        guard excess > 0, let largest = sizes.max(by: { $0.value < $1.value })?.key else { return nil }
        guard isolated.contains(where: { $0.id == largest && $0.isExclusive }) else { return largest }
        let others: [Int: Int] = sizes.filter { $0.key != largest && !shared.contains($0.key) }
        return others.values.reduce(0, +) < excess ? largest : others.max { $0.value < $1.value }?.key
    }

    private mutating func strike(
        _ requests: [Int], of person: PersonID, _ failure: WorkerFailure, now: ContinuousClock.Instant
    ) {
        let isAtFault = failure != .unavailable
        if isAtFault { culprits[person] = now + .seconds(Self.isolationHours * 3_600) }
        for request in requests {
            jobs[request]?.strikes += 1
            guard isAtFault && requests.count == 1 || jobs[request]?.strikes == Self.maxStrikes else { continue }
            jobs[request] = nil
            isolatedJobs[person]?.removeAll { $0 == request }
            actions.append(.fail(request: request, failure))
        }
        if isolatedJobs[person]?.isEmpty == true { isolatedJobs[person] = nil } else { queue.append(person) }
    }

    private mutating func isolate(_ request: Int, of person: PersonID) {
        if isolatedJobs[person] == nil { queue.append(person) }
        isolatedJobs[person, default: []].append(request)
        isolatedJobs[person]?.sort()
    }

    /// Assigns free isolated workers to the people in the queue, and retires the workers that are no longer needed.
    private mutating func advance() {
        for (index, worker) in isolated.enumerated() where worker.isBusy && isolatedJobs[worker.person] == [] {
            isolatedJobs[worker.person] = nil
            isolated[index].isBusy = false
        }
        for (index, worker) in isolated.enumerated() where worker.isExclusive && !isPostponed(worker.person) {
            isolated[index].isExclusive = false
        }
        for person in exchange(&queue, with: []) where !assignWorker(to: person) { queue.append(person) }
        for worker in isolated where worker.isBusy { sendWaitingRequests(to: worker) }
        let unneeded = isolated.filter { !$0.isBusy && culprits[$0.person] == nil }.map(\.id)
        isolated.removeAll { unneeded.contains($0.id) }
        actions += unneeded.map { .retire(worker: $0) }
    }

    private func isPostponed(_ person: PersonID) -> Bool {
        isolatedJobs[person, default: []].contains { jobs[$0]?.isPostponed == true }
    }

    private mutating func assignWorker(to person: PersonID) -> Bool {
        let isExclusive: Bool = isPostponed(person)
        if isExclusive, isolated.contains(where: \.isExclusive) { return false }
        // A culprit's worker has their attempts in memory, so others get it last.
        let free = isolated.indices.filter { !isolated[$0].isBusy }
        let own = free.first { isolated[$0].person == person } ?? free.first { culprits[isolated[$0].person] == nil }
        if own == nil, isolated.count < Self.maxIsolatedWorkers {
            let id = startWorker()
            isolated.append(IsolatedWorker(id: id, person: person, isExclusive: isExclusive))
            return true
        }
        guard let index = own ?? free.first else { return false }
        if isExclusive {
            // Start a new worker, because the attempts cached in the old one would count against the cap.
            actions.append(.retire(worker: isolated[index].id))
            isolated[index] = IsolatedWorker(id: startWorker(), person: person, isExclusive: true)
        }
        isolated[index].person = person
        isolated[index].isBusy = true
        return true
    }

    /// Requests that were in a worker when it exited are sent one at a time, to find out which is at fault.
    private mutating func sendWaitingRequests(to worker: IsolatedWorker) {
        let requests = isolatedJobs[worker.person] ?? []
        var isTestingOne = requests.contains { jobs[$0]?.worker != nil && jobs[$0]?.strikes != 0 }
        for request in requests {
            guard let job = jobs[request], job.worker == nil, job.strikes == 0 || !isTestingOne else { continue }
            if job.strikes > 0 { isTestingOne = true }
            send(request, to: worker.id)
        }
    }

    private mutating func send(_ request: Int, to worker: Int) {
        jobs[request]?.worker = worker
        actions.append(.send(request: request, worker: worker, isRepeated: jobs[request]?.isRepeated == true))
    }

    private mutating func startWorker() -> Int {
        lastWorker += 1
        actions.append(.start(worker: lastWorker))
        return lastWorker
    }
}
