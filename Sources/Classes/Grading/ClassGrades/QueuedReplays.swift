import Classroom
import LabEngine
import Storage
import Synchronization
import SystemIO

/// The replays that a class is waiting for, uploads first.
struct QueuedReplays: Sendable {
    private let labClass: LabClass
    private let classes: ClassStore
    private let items: [ReplayItem]

    /// Nil if the class has been deleted.
    init?(of classID: ClassID, in classes: ClassStore) throws {
        guard let labClass = try classes.labClass(id: classID) else { return nil }
        var pending = try classes.pendingAttempts(in: classID)
        var (uploads, attempts) = ([ReplayItem](), [ReplayItem]())
        for item in try ReplayItem.all(of: labClass, in: classes) {
            switch item {
            case .upload(let upload): if upload.isPending { uploads.append(item) }
            case .attempt(let stored, _): if pending.remove(stored.attempt.id) != nil { attempts.append(item) }
            }
        }
        // The remaining attempts belong to a learner or a lab that is no longer in the class.
        for id in pending { try classes.finishReplay(ofAttempt: id, in: classID, check: nil) }
        (self.labClass, self.classes, items) = (labClass, classes, uploads + attempts)
    }

    /// Stores each result immediately. After an error, or once `shouldStop` is true, the rest stays queued.
    func run(with grader: Grader, shouldStop: @Sendable () -> Bool = { false }) throws {
        let failure = Mutex<(any Error)?>(nil)
        let grader = grader.includingPacks(of: labClass.id, in: classes)
        let workers: @Sendable () -> Worker = { worker(of: grader) }
        _ = grader.map(items, workers: workers) { item, replay -> Void in
            guard !shouldStop(), failure.withLock({ $0 == nil }) else { return }
            do {
                try save(replay(item), of: item)
            } catch {
                failure.withLock { $0 = error }
            }
        }
        if let error = failure.withLock({ $0 }) { throw error }
    }

    private typealias Worker = (ReplayItem) throws -> QueueWorker.Reply

    private func worker(of grader: Grader) -> Worker {
        switch grader {
        case .inProcess(let editions):
            let worker = QueueWorker(classes: classes, editions: editions)
            return { worker.reply(to: request(for: $0)) }
        case .workers(let command):
            let client = WorkerClient(command.with(role: .queue))
            return { item in
                let outcome = client.send(request(for: item), answer: { _ in client.receive(QueueWorker.Reply.self) })
                switch outcome {
                case .answered(let reply): return reply
                // The item is not the cause, so it stays queued.
                case .notStarted, .ended(.exited): throw PlainError("A replay worker could not start.")
                case .ended: return try refusal(of: item, reason: outcome.replayFailure)
                }
            }
        }
    }

    private func request(for item: ReplayItem) -> QueueWorker.Request {
        switch item {
        case .upload(let upload): .upload(upload.id, labClass.id)
        case .attempt(let stored, _):
            .attempt(stored.attempt.id, owner: stored.attempt.owner, lab: stored.attempt.header.lab)
        }
    }

    /// The result for an item whose worker crashed.
    private func refusal(of item: ReplayItem, reason: String) throws -> QueueWorker.Reply {
        switch item {
        case .upload(let upload):
            let matching = try UploadMatching(of: labClass, in: classes)
            return .upload(
                UploadResult(problem: reason, learner: nil, lab: nil),
                matching.person(of: .refused(reason), fileName: upload.fileName))
        case .attempt(let stored, _):
            return .attempt(AttemptCheck(inputs: stored.status.inputs, points: stored.status.points, problem: reason))
        }
    }

    private func save(_ reply: QueueWorker.Reply, of item: ReplayItem) throws {
        switch (reply, item) {
        case (.upload(var result, let person, let fingerprint), .upload(let upload)):
            // Like a stored attempt, an accepted file keeps its points if it stops replaying, as after an edit of its lab.
            if result.isRefused, var accepted = upload.result, !accepted.isRefused {
                accepted.problem = result.problem
                result = accepted
            }
            // A file that has counted keeps counting after an upgrade.
            if let accepted = upload.result, !accepted.isRefused, accepted.doubt == nil { result.doubt = nil }
            // A file still replays after its lab's written questions have changed, but must keep its maximum.
            if let accepted = upload.result, !accepted.isRefused, accepted.writtenPoints != result.writtenPoints {
                result.attempts = accepted.attempts
            }
            try classes.finishReplay(
                of: upload, result: result, person: person, fingerprint: fingerprint.map { try JSONLine.encode($0) })
        case (.attempt(let check, let fingerprint), .attempt(let stored, _)):
            try classes.finishReplay(
                ofAttempt: stored.attempt.id, in: labClass.id, check: check,
                fingerprint: fingerprint.map { try JSONLine.encode($0) })
        case (.storeFailed(let reason), _): throw PlainError(reason)
        default: break
        }
    }
}
