package import Classroom
import LabEngine
package import LabLibrary
import Storage
import SystemIO

/// Replays what a class has queued. It reads the files and journals itself, so that they never pass through the server.
package final class QueueWorker {
    enum Request: Codable {
        case upload(Int64, ClassID)
        case attempt(Int64, owner: String, lab: String)
    }

    enum Reply: Codable {
        case upload(UploadResult, PersonID?, Fingerprint? = nil)
        case attempt(AttemptCheck, Fingerprint? = nil)
        case deleted
        case storeFailed(String)
    }

    private let classes: ClassStore
    private let editions: GradingEditions
    private var matchings: [ClassID: UploadMatching] = [:]

    package init(classes: ClassStore, editions: GradingEditions) {
        (self.classes, self.editions) = (classes, editions)
    }

    /// Serves requests from standard input. Each request and each reply is one line of JSON.
    package func run() throws {
        while let line = readLine() {
            ResourceLimits.applyForNextFile()
            try Console.print(JSONLine.encode(reply(to: JSONLine.decode(Request.self, from: line))))
        }
    }

    func reply(to request: Request) -> Reply {
        do {
            switch request {
            case .upload(let id, let classID): return try replay(upload: id, in: classID)
            case .attempt(let id, let owner, let lab):
                let attempts: [AttemptSummary] = try classes.progress.summaries(learner: owner, lab: lab)
                guard let stored = attempts.first(where: { $0.attempt.id == id }) else { return .deleted }
                var file = SubmittedFile(stored.attempt, named: lab, in: classes.progress)
                file.isInClass = true
                if file.content == nil { try checkStore { _ = try classes.progress.lines(of: stored.attempt) } }
                let verified = grade(file)
                return .attempt(Self.check(stored.status, file: file, verified.verification), verified.fingerprint)
            }
        } catch {
            return .storeFailed("\(error)")
        }
    }

    private func replay(upload id: Int64, in classID: ClassID) throws -> Reply {
        guard let upload = try classes.upload(id, in: classID), let labClass = try classes.labClass(id: classID) else {
            return .deleted
        }
        let matching: UploadMatching = try matchings[classID] ?? UploadMatching(of: labClass, in: classes)
        matchings[classID] = matching
        var file: SubmittedFile = ReplayItem.upload(upload).file(in: classes)
        // The claim is stored with its doubt, so that staff can accept it without another replay.
        file.isAcceptedByStaff = true
        if file.content == nil { try checkStore { _ = try classes.content(of: upload) } }
        var verified: VerifiedFile = grade(file)
        let person = matching.person(of: verified.verification, fileName: upload.fileName)
        // The due date depends on the lab and the learner, which only the first replay tells.
        let due = try classes.schedule(of: labClass).deadline(of: verified.lab, for: upload.person ?? person ?? 0)
        if let due, verified.attempts.contains(where: { $0.points != $0.of || $0.lastInput ?? due > due }) {
            file.dueInClass = min(due, WallTime.now())
            verified = grade(file)
        }
        return .upload(UploadResult(verified, in: labClass, checkedAt: file.dueInClass), person, verified.fingerprint)
    }

    /// Repeats a read that failed. Damaged work is refused, but an outage must leave it queued.
    private func checkStore(_ read: () throws -> Void) throws {
        do { try read() } catch StoreError.damaged { return }
    }

    private func grade(_ file: SubmittedFile) -> VerifiedFile { VerifiedFile(file, SubmittedFileReader(), editions) }

    /// Grades come from the status, so this checks it against the journal, which may have grown since the status was
    /// read.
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
