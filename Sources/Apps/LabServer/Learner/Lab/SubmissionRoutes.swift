import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabFormat
import LabHosting
import LabLibrary
import Storage
import SystemIO

/// Downloads of the signed-in learner's work: what `shardlab submit` writes, without the lab's source.
struct SubmissionRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider

    private struct Download: Sendable {
        let name: String
        let type: String
        let bytes: [UInt8]
    }

    static let labPart = "submission"
    static let coursePart = "submissions"
    private static let duringExam = SiteError(
        .forbidden, "A submission cannot be downloaded until the exam is released. Your work is already handed in.")

    func add(to router: SiteRouter) {
        router.get("\(LabAddress.route)/\(Self.labPart)", for: .signedIn, skipping: .assignmentRules) {
            request, context in
            let address = try LabAddress(request, context)
            guard try !context.visitor.access.hasExam(now: WallTime.now()) else { throw Self.duringExam }
            return try await respond(to: context, course: address.course) { try Self.file(address.lab, of: $0) }
        }
        router.get("/courses/:id/\(Self.coursePart)", for: .signedIn) { _, context in
            let id = context.courseID
            let course = try await host.pages.run(for: "") { () throws -> Course? in
                try labs.including(context.packs).catalogue().course(id)
            }
            guard course != nil else { throw SiteError.unknownCourse(id) }
            let person: Person = try context.visitor.person
            return try await respond(to: context, course: id) { work in
                try Self.archive(id, of: work) {
                    try ClassStore(labs.store).access(of: person.learner, to: $0, in: labs.library).hasExam(
                        now: WallTime.now())
                }
            }
        }
    }

    private func respond(
        to context: SiteContext, course: String, _ prepare: @escaping @Sendable (LearnerWork) throws -> Download
    ) async throws -> Response {
        let learner = try context.visitor.person.learner
        let result: Result<Download, any Error> = try await host.runSerially(for: learner) {
            Result {
                let library = try labs.including(context.packs).library
                return try prepare(LearnerWork(of: learner, store: labs.store, library: library, course: course))
            }
        }
        do {
            let download = try result.get()
            return .download(download.bytes, named: download.name, type: download.type)
        } catch let error as any UserError {
            // Its message is for a terminal, and may name paths on the server.
            throw SiteError(
                .conflict, "Your submission cannot be created. The server's log has the details.", cause: error.message)
        }
    }

    private static func file(_ lab: String, of work: LearnerWork) throws -> Download {
        guard try work.hasWork(on: lab) else { throw nothingToSubmit("lab") }
        let submission = try PreparedSubmission(work.attempts(on: lab), of: work, for: .visitor)
        return Download(
            name: submission.fileName(), type: "application/octet-stream", bytes: Array(submission.text.utf8))
    }

    private static func archive(_ course: String, of work: LearnerWork, hasExam: (String) throws -> Bool) throws
        -> Download
    {
        let started: [String] = try work.startedCourseLabs()
        let labs: [String] = try started.filter { try !hasExam($0) }
        guard !labs.isEmpty else { throw started.isEmpty ? nothingToSubmit("course") : duringExam }
        var names: Set<String> = []
        let bytes = try ZipWriter.download(instead: "Download each lab's submission from its page instead.") { zip in
            for lab in labs {
                let submission = try PreparedSubmission(work.attempts(on: lab), of: work, for: .visitor)
                // Labs such as a-b/c and a/b-c have the same file name.
                var number = 1
                while !names.insert(submission.fileName(number: number)).inserted { number += 1 }
                try zip.add(submission.fileName(number: number), Array(submission.text.utf8))
            }
        }
        let name = OutputFile.name(of: [work.learner, course]) + ".zip"
        return Download(name: name, type: "application/zip", bytes: bytes)
    }

    private static func nothingToSubmit(_ subject: String) -> SiteError {
        SiteError(
            .notFound, "You have no graded work in this \(subject) yet. Demonstrations and practice do not count.")
    }
}
