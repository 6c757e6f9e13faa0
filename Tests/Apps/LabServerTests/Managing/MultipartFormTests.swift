import Classroom
import Grading
import HTTPTypes
import Hummingbird
import NIOCore
import SystemIO
import TestSupport
import Testing

@testable import LabServer

@Suite("Forms with files")
struct MultipartFormTests {
    private func read(_ body: [UInt8]) throws -> MultipartForm {
        try body.withUnsafeBytes { try MultipartForm($0, boundary: Multipart.boundary) }
    }

    private func request(_ body: RequestBody, length: Int? = nil) -> Request {
        var headers: HTTPFields = [.contentType: Multipart.contentType]
        headers[.contentLength] = length.map(String.init)
        let head = HTTPRequest(method: .post, scheme: "http", authority: "localhost", path: "/", headerFields: headers)
        return Request(head: head, body: body)
    }

    private func refusal(of request: Request, seconds: Double = Double(testTimeoutSeconds)) async -> SiteError? {
        await #expect(throws: SiteError.self) {
            try await FormReader(timeoutSeconds: seconds).upload(of: request, maxBytes: 1 << 10)
        }
    }

    @Test("Files arrive byte for byte, also if they resemble a boundary")
    func contents() throws {
        let bytes: [UInt8] = Array(0...255) + "\r\n\r\n--\(Multipart.boundary.dropLast())\r\n--\r".utf8
        let form = try read(
            Array("preamble\r\n".utf8)
                + Multipart.body([
                    (#"name="note""#, Array("Grüße".utf8)), (#"name="a"; filename="x; name=%22y%22.csv""#, bytes),
                    (#"name="unused"; filename="""#, []), ("FILENAME=\"\u{202E}王\u{7}\"; name=b", []),
                ]))
        #expect(form.fields["note"] == "Grüße")
        #expect(
            form.files == [
                UploadedFile(name: #"x; name="y".csv"#, bytes: bytes),
                UploadedFile(name: "王", bytes: []),
            ])
    }

    @Test("A body that is cut off anywhere is refused")
    func truncated() throws {
        let body = Multipart.file("a,b")
        for length in 0..<body.count - 2 {
            #expect(throws: SiteError.self, "\(length)") { try read(Array(body.prefix(length))) }
        }
    }

    @Test func limitsOfParts() throws {
        let parts = [(String, [UInt8])](repeating: ("name=a", []), count: MultipartForm.maxParts + 1)
        #expect(#expect(throws: SiteError.self) { try read(Multipart.body(parts)) }?.status == .contentTooLarge)
        let name = String(repeating: "x", count: MultipartForm.maxHeaderBytes)
        #expect(throws: SiteError.self) { try read(Multipart.file("", named: name)) }
    }

    @Test("An oversized body is refused before all of it has arrived")
    func size() async throws {
        let (stream, sender) = AsyncStream.makeStream(of: ByteBuffer.self)
        let declared = await refusal(of: request(RequestBody(asyncSequence: stream), length: 1 << 20))
        #expect(declared?.message == "The upload is too large. The limit is 1 KiB.")
        sender.yield(ByteBuffer(repeating: 0, count: 1 << 20))
        #expect(await refusal(of: request(RequestBody(asyncSequence: stream)))?.status == .contentTooLarge)

        func file(_ size: Int) -> Request {
            request(RequestBody(buffer: ByteBuffer(bytes: Multipart.file(String(repeating: "x", count: size)))))
        }
        #expect(await refusal(of: file(1_025))?.status == .contentTooLarge)
        #expect(try await FormReader().upload(of: file(1_024), maxBytes: 1 << 10).files.count == 1)
    }

    @Test("A refused upload is read to its end if the connection will close, so that the response arrives")
    func closing() async throws {
        let (stream, sender) = AsyncStream.makeStream(of: ByteBuffer.self)
        sender.yield(ByteBuffer(repeating: 0, count: 1 << 20))
        sender.finish()
        var head = request(RequestBody(buffer: ByteBuffer()), length: 1 << 20).head
        head.headerFields[.connection] = "close"
        #expect(
            await refusal(of: Request(head: head, body: RequestBody(asyncSequence: stream)))?.status == .contentTooLarge
        )
        #expect(await stream.first { _ in true } == nil)
    }

    @Test func timeout() async {
        let (stream, sender) = AsyncStream.makeStream(of: ByteBuffer.self)
        #expect(
            await refusal(of: request(RequestBody(asyncSequence: stream)), seconds: 0.01)?.status == .requestTimeout)
        sender.finish()
    }

    @Test("Without libarchive, a download says what is missing")
    func missingLibrary() {
        let error = SiteError(.libraryMissing, advice: "Try this.")
        #expect(error.message == "This server cannot create zip files, because libarchive is not installed. Try this.")
        #expect(error.cause?.contains("install libarchive13") == true)
    }
}
