import Grading
import HTTPTypes
import Hummingbird
import LabFormat
import LabHosting
import LabLibrary
import NIOCore
import Progress
import SystemIO

/// Downloads of the signed-in learner's work, as `shardlab submit` writes it.
struct SubmissionRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider

    private struct Download: Sendable {
        let name: String
        let type: String
        let bytes: ByteBuffer
    }

    static let labPart = "submission"
    static let coursePart = "submissions"

    func add(to router: Router<SiteContext>) {
        router.get("\(LabAddress.route)/\(Self.labPart)") { request, context in
            let address = try LabAddress(request, context)
            return try await respond(to: context, course: address.course) { try Self.file(address.lab, of: $0) }
        }
        router.get("/courses/:id/\(Self.coursePart)") { _, context in
            let id = context.courseID
            guard await host.pages.run(for: "", { labs.catalogue().course(id) }) != nil else {
                throw SiteError.unknownCourse(id)
            }
            return try await respond(to: context, course: id) { try Self.archive(id, of: $0) }
        }
    }

    private func respond(
        to context: SiteContext, course: String, _ prepare: @escaping @Sendable (LearnerWork) throws -> Download
    ) async throws -> Response {
        let learner = try context.visitor.person.learner
        let result: Result<Download, any Error> = try await host.runSerially(for: learner) {
            Result { try prepare(LearnerWork(of: learner, store: labs.store, library: labs.library, course: course)) }
        }
        do {
            let download = try result.get()
            return Response(
                status: .ok,
                headers: [.contentType: download.type, .contentDisposition: Self.attachment(named: download.name)],
                body: ResponseBody(byteBuffer: download.bytes))
        } catch let error as GradingError {
            // Its message is for a terminal, and may name paths on the server.
            throw SiteError(
                .conflict, "Your submission cannot be created. The server's log has the details.", cause: error.message)
        }
    }

    private static func file(_ lab: String, of work: LearnerWork) throws -> Download {
        guard try work.hasWork(on: lab) else { throw nothingToSubmit("lab") }
        let submission = try PreparedSubmission(work.attempts(on: lab), of: work)
        return Download(
            name: submission.fileName(), type: "application/octet-stream", bytes: ByteBuffer(string: submission.text))
    }

    private static func archive(_ course: String, of work: LearnerWork) throws -> Download {
        let labs = try work.startedCourseLabs()
        guard !labs.isEmpty else { throw nothingToSubmit("course") }
        var archive = ZipArchive()
        var names: Set<String> = []
        for lab in labs {
            let submission = try PreparedSubmission(work.attempts(on: lab), of: work)
            // Labs such as a-b/c and a/b-c have the same file name.
            var number = 1
            while !names.insert(submission.fileName(number: number)).inserted { number += 1 }
            archive.add(submission.fileName(number: number), text: submission.text)
        }
        let name = OutputFile.name(of: [work.learner, course]) + ".zip"
        return Download(name: name, type: "application/zip", bytes: archive.bytes)
    }

    private static func nothingToSubmit(_ subject: String) -> SiteError {
        SiteError(
            .notFound, "You have no graded work in this \(subject) yet. Demonstrations and practice do not count.")
    }

    /// The plain name is for programs that do not know `filename*` (RFC 6266).
    private static func attachment(named name: String) -> String {
        let parts = name.split(separator: ".").map(String.init)
        let plain = parts.map { String($0.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" }) }
        let encoded = parts.map(LabAddress.encoded).joined(separator: ".")
        return "attachment; filename=\"\(plain.joined(separator: "."))\"; filename*=UTF-8''\(encoded)"
    }
}
