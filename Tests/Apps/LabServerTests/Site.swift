import Classroom
import Foundation
import Grading
import HTTPTypes
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Logging
import NIOCore
import NIOEmbedded
import Storage
import StoreTestSupport
import TestSupport

@testable import LabServer
@testable import LabSites

/// A site with one lab, `sample/shop`, and its own data folder. Requests go directly to its router.
struct Site {
    let folder: URL
    private(set) var labs: LabProvider
    var host: LabHost { site.host }
    let log = CollectedLog()
    private(set) var site: LabSite
    private var responder: SiteResponder

    struct Answer: Sendable {
        let status: Int
        let headers: HTTPFields
        let bytes: [UInt8]

        var body: String { String(decoding: bytes, as: UTF8.self) }

        /// The attempt's version, which the forms of a lab's page submit.
        var version: String { text(after: #"name="n" value=""#, until: "\"") ?? "" }

        /// The text that follows the markers, each of which is searched after the one before. Faster than a regex.
        func text(after markers: String..., until end: Unicode.Scalar = "<") -> String? {
            var rest = Data(bytes)[...]
            for marker in markers {
                guard let range = rest.range(of: Data(marker.utf8)) else { return nil }
                rest = rest[range.upperBound...]
            }
            return String(decoding: rest.prefix { $0 != end.value }, as: UTF8.self)
        }
    }

    /// - Parameters:
    ///   - learner: the owner's name. Without one the site asks for it, or learners join with their links.
    ///   - files: more labs and courses, by their paths in the folder `labs`.
    init(
        learner: String? = "Ann", access: SiteAccess = .owner, uploadSeconds: Double = Double(testTimeoutSeconds),
        text: String = Site.lab, files: [String: String] = [:], publicURL: String? = nil, listsShippedLabs: Bool = false
    ) throws {
        folder = try temporaryFolder()
        let store = try TestStore.open(folder: folder)
        if let learner { try store.remember(name: learner) }
        for (path, text) in files.merging(["sample/shop.md": text], uniquingKeysWith: { own, _ in own }) {
            try folder.write(text, to: "labs/\(path)")
        }
        let own = LabsFolder(root: folder.appending(path: "labs", directoryHint: .isDirectory))
        let library = LabSearchPath(own: own, packStores: [InstalledPacks(dataFolder: folder)])
        labs = LabProvider(listsShippedLabs ? library : LabSearchPath(folders: [own]), store: store)
        if access != .owner { try Self.addOpenClass(to: labs) }
        site = LabSite(labs: labs, access: access, uploadSeconds: uploadSeconds)
        site.grader = .inProcess(GradingEditions(library: labs.library))
        site.packChecker = .inProcess(labs.library)
        responder = SiteResponder(site.router(), publicURL: publicURL.flatMap(SiteURL.init))
    }

    /// Anybody can join it by name, and it has all labs but the puzzles.
    private static func addOpenClass(to labs: LabProvider) throws {
        let classes = ClassStore(labs.store)
        try classes.setUp(clock: 0)
        let id = try classes.classes()[0].id
        try classes.changeClass(id) { $0.admission = .open }
        let ids = try labs.library.ids().filter { try !labs.library.texts(of: $0).lab.contains("\nkind: puzzle") }
        try classes.assignImplicitly(ids, to: id)
    }

    /// The page of a lab, loaded after some lines were typed into it.
    static func page(of lab: String, after lines: [String], query: String = "") async throws -> String {
        let site = try Site(text: lab)
        let path = "/labs/sample/shop" + query
        for (version, line) in lines.enumerated() {
            _ = try await site.post(path, ["do": "line", "line": line, "n": "\(version)"])
        }
        return try await site.get(path).body
    }

    /// The token of a new personal link.
    func link(of learner: String) throws -> String {
        try host.store.addLink(for: host.store.addedPerson(learner: learner, clock: 0).id, clock: 0)
    }

    /// Another server with the same store and labs.
    func second(publicURL: String? = nil, packChecker: PackChecker? = nil) -> Site {
        let labs = LabProvider(self.labs.library, store: host.store)
        var other = self
        other.site = LabSite(labs: labs, access: .personalLinks(hostNames: []))
        (other.site.grader, other.site.packChecker) = (site.grader, packChecker ?? site.packChecker)
        other.responder = SiteResponder(other.site.router(), publicURL: publicURL.flatMap(SiteURL.init))
        return other
    }

    /// A class server with the same store, and the labs of another folder in `folder`.
    func restarted(labsFolder name: String) -> Site {
        let own = LabsFolder(root: folder.appending(path: name, directoryHint: .isDirectory))
        var other = self
        other.labs = LabProvider(LabSearchPath(folders: [own]), store: host.store)
        other.site = LabSite(labs: other.labs, access: .personalLinks(hostNames: []))
        other.site.grader = .inProcess(GradingEditions(library: other.labs.library))
        other.responder = SiteResponder(other.site.router(), publicURL: nil)
        return other
    }

    /// The same server for one learner after a restart, with no attempt in memory.
    func restartedForOwner() -> Site {
        var other = self
        other.site = LabSite(labs: LabProvider(labs.library, store: host.store), access: .owner)
        return other.routed(by: other.site.router())
    }

    /// The same site with other routes.
    func routed(by router: SiteRouter) -> Site {
        var site = self
        site.responder = SiteResponder(router, publicURL: nil)
        return site
    }

    func remove() {
        try? FileManager.default.removeItem(at: folder)
    }

    /// The stored journals of all attempts, concatenated.
    func storedLines() throws -> [JournalLine] {
        try host.store.summaries().flatMap { try host.store.lines(of: $0.attempt) }
    }

    func get(_ path: String, headers: [String: String] = [:]) async throws -> Answer {
        try await send(.get, path, headers, RequestBody(buffer: ByteBuffer()))
    }

    /// Sends a form as a page's script does, which gets the new page at once, or else as a browser does.
    func post(
        _ path: String, _ fields: [String: String], headers: [String: String] = [:], isFetched: Bool = true
    ) async throws -> Answer {
        let allowed = CharacterSet.alphanumerics
        let body = fields.map { "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: allowed) ?? "")" }
            .joined(separator: "&")
        return try await send(
            .post, path, (isFetched ? ["X-Fetched": "1"] : [:]).merging(headers) { $1 },
            RequestBody(buffer: ByteBuffer(string: body)))
    }

    func send(
        _ method: HTTPRequest.Method, _ path: String, _ headers: [String: String] = [:], _ body: RequestBody
    ) async throws -> Answer {
        var fields = HTTPFields()
        for (name, value) in headers where name != "Host" {
            if let name = HTTPField.Name(name) { fields[name] = value }
        }
        let head = HTTPRequest(
            method: method, scheme: "http", authority: headers["Host"] ?? "127.0.0.1:8137", path: path,
            headerFields: fields)
        let context = SiteContext(
            source: ApplicationRequestContextSource(
                channel: NIOAsyncTestingChannel(), logger: Logger(label: "test") { [log] _ in log }))
        return try await Answer(responder.respond(to: Request(head: head, body: body), context: context))
    }

    fileprivate final class Collector: ResponseBodyWriter {
        var buffer = ByteBuffer()
        func write(_ part: ByteBuffer) async throws { buffer.writeImmutableBuffer(part) }
        func finish(_ trailingHeaders: HTTPFields?) async throws {}
    }

    static let lab = SampleLab.shop
}

extension Site.Answer {
    init(_ response: Response) async throws {
        let collector = Site.Collector()
        try await response.body.write(collector)
        self.init(status: response.status.code, headers: response.headers, bytes: Array(buffer: collector.buffer))
    }
}

extension Visitor {
    static func owner(_ name: String) throws -> Visitor {
        Visitor(person: try TestStore.open().addedPerson(learner: name, clock: 0), isOwner: true)
    }
}
