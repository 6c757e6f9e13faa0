import Classroom
import HTTPTypes
import Hummingbird
import LabFormat
import LabHosting
import LabLibrary
import NIOCore
import Storage
import TestSupport
import Testing

@testable import LabServer

extension ManagedSite {
    /// A pack with the lab `mine/first` and the course `mine`, and these files.
    static func pack(_ changes: [String: String?] = [:], named name: String = "mine") throws -> [UInt8] {
        let course = "---\ntitle: My course\nlabs: [mine/first, sample/two]\nmodes: [lab]\n---\n"
        let files: [String: String?] = ["mine/first.md": lab("Secret title"), "courses/mine.md": course]
        let texts: [String: String] = files.merging(changes) { $1 }.compactMapValues(\.self)
        return try Pack(name: name, files: texts.mapValues { Array($0.utf8) }).archive()
    }

    /// A lab that is solved by inserting `count` items.
    static func lab(_ title: String, count: Int = 1) -> String {
        let inserts: String = (1...count).map { "db.items.insertOne({ _id: \($0) })" }.joined(separator: "\n")
        return Site.lab.replacing("The Shop", with: title).replacing("== 1", with: "== \(count)")
            .replacing("db.items.insertOne({ _id: {{1 | a number}} })", with: "db.items.countDocuments()")
            + "\n\n```shell solution\n\(inserts)\n```\n"
    }

    /// Returns the upload's page once its check has ended, or else the refusal.
    ///
    /// - Parameter isHidden: Otherwise a class with all labs also gets those of the pack, apart from puzzles.
    @discardableResult
    func upload(pack: [UInt8], to other: ClassID? = nil, as user: User? = nil, isHidden: Bool = false) async throws
        -> Site.Answer
    {
        let body = Multipart.body([("name=\"pack\"; filename=\"mine.labs\"", pack)])
        let headers = (user ?? instructor).headers.merging(["Content-Type": Multipart.contentType]) { $1 }
        let answer = try await site.send(
            .post, "/classes/\(other ?? classID)/packs", headers, RequestBody(buffer: ByteBuffer(bytes: body)))
        guard let page = answer.headers[.location] else { return answer }
        try await finishChecks()
        let labClass = try #require(try classes.labClass(id: other ?? classID))
        if !isHidden, try classes.schedule(of: labClass).hasAllLabs {
            let uploaded = try site.labs.includingPacks(of: labClass).catalogue().labs.filter {
                !$1.isPuzzle && site.labs.listedLab($0) == nil
            }
            try classes.assignImplicitly(Array(uploaded.keys), to: labClass.id)
        }
        return try await get(page, as: user)
    }

    func finishChecks() async throws {
        try await eventually("the pack checks to end") { try classes.nextPendingPack() == nil }
    }

    /// The path of the page of the class's latest upload.
    var latestPack: String { get throws { path("packs/\(try #require(try classes.packs(in: classID).last).id)") } }
}
