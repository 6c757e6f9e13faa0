package import Classroom
import Foundation
import LabEngine
package import Storage

/// A stored attempt or an upload that `Grader` can replay.
package enum ReplayItem: Sendable {
    case attempt(MemberAttempt, name: String)
    case upload(Upload)

    /// The graded attempts of the class's learners on its labs, and all of its uploads.
    package static func all(of labClass: LabClass, in classes: ClassStore) throws(StoreError) -> [ReplayItem] {
        let schedule = try classes.schedule(of: labClass)
        let names = Dictionary(uniqueKeysWithValues: try classes.members(of: labClass.id).map { ($0.person.id, $0) })
        let attempts = try classes.attempts(in: labClass.id).filter {
            $0.isGradedWork && $0.isInClass && schedule.contains($0.attempt.header.lab)
        }
        return attempts.map { .attempt($0, name: names[$0.person]?.person.name ?? $0.attempt.header.learner) }
            + (try classes.uploads(in: labClass.id).map(ReplayItem.upload))
    }

    /// Nil for an upload that is not matched to anybody.
    package var person: PersonID? {
        switch self {
        case .attempt(let stored, _): stored.person
        case .upload(let upload): upload.person
        }
    }

    /// Empty for an upload whose lab is unknown.
    var lab: String {
        switch self {
        case .attempt(let stored, _): stored.attempt.header.lab
        case .upload(let upload): upload.result?.lab ?? ""
        }
    }

    /// Reads the journal or the file. One that cannot be read is refused by `Grader`.
    func file(in classes: ClassStore) -> SubmittedFile {
        switch self {
        case .attempt(let stored, let name):
            return SubmittedFile(stored.attempt, named: "\(name), \(stored.attempt.header.lab)", in: classes.progress)
        case .upload(let upload):
            let content: Data? = try? classes.content(of: upload)
            var file = SubmittedFile(name: upload.fileName, stored: content.map { .bytes($0) })
            // It may have been refused without being stored.
            if content?.isEmpty == true { file.failure = upload.result?.problem }
            return file
        }
    }
}

extension SubmittedFile {
    init(_ attempt: SavedAttempt, named name: String, in store: DataStore) {
        let header = attempt.header
        self.init(
            name: name,
            stored: try? .journal(header, store.lines(of: attempt), store.texts(logic: header.logic, withFiles: false)))
    }

    fileprivate init(name: String, stored: Content?) {
        self.init(name: name, path: "", failure: stored == nil ? "It cannot be read from the database." : nil)
        content = stored
    }
}

extension Grader {
    /// The results are in the order of the items. `progress` is called with the number of those that are done.
    package func grade(
        _ items: [ReplayItem], in classes: ClassStore, progress: @Sendable (Int) -> Void = { _ in }
    ) -> [VerifiedFile] {
        map(items, progress: progress) { item, grade in
            var file = item.file(in: classes)
            // The class counts these points already.
            file.isAcceptedByStaff = true
            file.isInClass = true
            return grade(file)
        }
    }
}
