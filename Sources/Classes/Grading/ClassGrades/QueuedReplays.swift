import Classroom
import LabEngine
import Storage
import Synchronization

/// The replays that a class is waiting for, uploads first.
struct QueuedReplays: Sendable {
    private let labClass: LabClass
    private let classes: ClassStore
    private let items: [ReplayItem]
    private let matching: UploadMatching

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
        // Their learner or their lab has left the class.
        for id in pending { try classes.finishReplay(ofAttempt: id, in: classID, check: nil) }
        (self.labClass, self.classes, items) = (labClass, classes, uploads + attempts)
        matching = try UploadMatching(of: labClass, in: classes)
    }

    /// Stores each result at once. What is left after an error, or when `shouldStop`, stays queued.
    func run(with grader: Grader, shouldStop: @Sendable () -> Bool = { false }) throws {
        let failure = Mutex<(any Error)?>(nil)
        let grader = grader.includingPacks(of: labClass.id, in: classes)
        _ = grader.map(items) { (item: ReplayItem, grade: (SubmittedFile) -> VerifiedFile) -> Void in
            guard !shouldStop(), failure.withLock({ $0 == nil }) else { return }
            do {
                let file = item.file(in: classes)
                try save(grade(file), of: item, file: file)
            } catch {
                failure.withLock { $0 = error }
            }
        }
        if let error = failure.withLock({ $0 }) { throw error }
    }

    private func save(_ verified: VerifiedFile, of item: ReplayItem, file: SubmittedFile) throws {
        switch item {
        case .upload(let upload):
            let person = matching.person(of: verified.verification, fileName: upload.fileName)
            var result = UploadResult(verified, in: labClass)
            // Like a stored attempt, an accepted file keeps its points if it stops replaying, as after an edit of its lab.
            if result.isRefused, var accepted = upload.result, !accepted.isRefused {
                accepted.problem = result.problem
                result = accepted
            }
            try classes.finishReplay(of: upload, result: result, person: person)
        case .attempt(let stored, _):
            let check = Self.check(stored.status, file: file, verified.verification)
            try classes.finishReplay(ofAttempt: stored.attempt.id, in: labClass.id, check: check)
        }
    }

    /// Grades come from the status, so it is compared with the journal. That may have grown since the status was read.
    private static func check(_ status: AttemptStatus, file: SubmittedFile, _ replay: Verification) -> AttemptCheck {
        guard case .journal(_, let lines, _) = file.content, replay.accepted else {
            return AttemptCheck(inputs: status.inputs, points: status.points, problem: replay.cause)
        }
        let (then, now) = (AttemptStatus(Array(lines.prefix(max(status.lines, 0)))), AttemptStatus(lines))
        let isSame = then.lines == status.lines && then.points == status.points && then.history == status.history
        let problem = "Its stored points or their times do not match its journal. A replay gives \(now.points)."
        return AttemptCheck(inputs: now.inputs, points: now.points, problem: isSame ? nil : problem)
    }
}
