import Classroom
import Foundation
import Grading
import HTTPTypes
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import NIOCore
import Storage
import TestSupport
import Testing

@testable import LabServer

/// A small class as its instructor uses it. Paths are relative to the class.
struct GradedClass {
    let room: SmallClass
    let instructor: SmallClass.Member

    var site: Site { room.site }
    var classes: ClassStore { room.classes }
    var id: ClassID { room.labClass.id }

    init(deadlines: [String: Int64?]? = nil) async throws {
        room = try await SmallClass(deadlines: deadlines)
        instructor = try await SmallClass.add("Teacher", as: .instructor, to: room.labClass, on: room.site)
    }

    func get(_ part: String) async throws -> Site.Answer {
        try await site.get(part.hasPrefix("/") ? part : "\(room.path)/\(part)", headers: instructor.headers)
    }

    @discardableResult
    func post(_ part: String, _ fields: [String: String] = [:]) async throws -> Site.Answer {
        try await site.post("\(room.path)/\(part)", fields, headers: instructor.headers, isFetched: false)
    }

    /// Returns when the files have been replayed, or the roster has been saved.
    @discardableResult
    func upload(_ files: [(name: String, bytes: [UInt8])], to part: String = "uploads") async throws -> Site.Answer {
        var body = ByteBuffer()
        for file in files {
            body.writeString("--limit\r\nContent-Disposition: form-data; name=\"f\"; filename=\"\(file.name)\"\r\n\r\n")
            body.writeBytes(file.bytes + "\r\n".utf8)
        }
        body.writeString("--limit--\r\n")
        let headers = instructor.headers.merging(["Content-Type": "multipart/form-data; boundary=limit"]) { $1 }
        let answer = try await site.send(.post, "\(room.path)/\(part)", headers, RequestBody(buffer: body))
        try await finishReplays()
        return try await site.submitRoster(answer, headers: instructor.headers)
    }

    func finishReplays() async throws {
        try await eventually("the replays to end") { try !classes.replayProgress(in: id).isRunning }
    }

    /// The lines of the download, without its byte order mark.
    func csv(_ part: String = "grades.csv") async throws -> [String] {
        let answer = try await get(part)
        try #require(answer.status == 200 && answer.bytes.starts(with: [0xEF, 0xBB, 0xBF]))
        return String(decoding: answer.bytes.dropFirst(3), as: UTF8.self).split(separator: "\n").map(String.init)
    }

    /// A solution of `sample/shop` or another lab, made outside of the class.
    func submission(by name: String, lab: String = "sample/shop") throws -> [UInt8] {
        let edition = try PlayableLab.edition(LabSearchPath(from: site.folder).texts(of: lab))
        var session = try Session(edition.lab, identity: SessionIdentity(lab: lab, learner: name))
        for input in [Input.command("db.items.insertOne({ _id: 1 })"), .check] {
            _ = session.handle(input, clock: 1_000)
        }
        return Array(try Submission.text(of: session).utf8)
    }
}
