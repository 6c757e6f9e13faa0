package import Classroom
import Foundation
import LabEngine
package import Progress

/// A stored attempt or an upload that `Grader` can replay.
package enum ReplayItem: Sendable {
    case attempt(MemberAttempt, name: String)
    case upload(Upload)

    /// The graded attempts of the class's learners on its labs, and all of its uploads.
    package static func all(of labClass: LabClass, in classes: ClassStore) throws(ProgressError) -> [ReplayItem] {
        let schedule = try classes.schedule(of: labClass)
        let names = Dictionary(uniqueKeysWithValues: try classes.members(of: labClass.id).map { ($0.person.id, $0) })
        let attempts = try classes.attempts(in: labClass.id).filter {
            $0.isGradedWork && schedule.contains($0.attempt.header.lab)
        }
        return attempts.map { .attempt($0, name: names[$0.person]?.person.name ?? $0.attempt.header.learner) }
            + (try classes.uploads(in: labClass.id).map(ReplayItem.upload))
    }

    /// Nil for an upload that is not matched to anybody.
    package var person: Int64? {
        switch self {
        case .attempt(let stored, _): stored.person
        case .upload(let upload): upload.person
        }
    }

    /// Reads the journal or the file. One that cannot be read is refused by `Grader`.
    func file(in classes: ClassStore) -> SubmittedFile {
        var file: SubmittedFile
        switch self {
        case .attempt(let stored, let name):
            let header = stored.attempt.header
            file = SubmittedFile(name: "\(name), \(header.lab)", path: "")
            file.content = try? .journal(
                header, classes.progress.lines(of: stored.attempt), classes.progress.texts(logic: header.logic))
        case .upload(let upload):
            file = SubmittedFile(name: upload.fileName, path: "")
            file.content = try? classes.content(of: upload).map(SubmittedFile.Content.bytes)
        }
        if file.content == nil { file.failure = "It cannot be read from the database." }
        return file
    }
}

extension Grader {
    /// The results are in the order of the items. `progress` is called with the number of those that are done.
    package func grade(
        _ items: [ReplayItem], in classes: ClassStore, progress: @Sendable (Int) -> Void = { _ in }
    ) -> [VerifiedFile] {
        map(items, progress: progress) { item, worker in worker.grade(item.file(in: classes)) }
    }
}
