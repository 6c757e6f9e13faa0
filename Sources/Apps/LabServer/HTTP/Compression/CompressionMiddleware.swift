import HTTPTypes
package import Hummingbird
import LabHosting
import NIOCore
import SystemIO

/// Compresses text responses with gzip if the browser accepts it.
struct CompressionMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    /// Smaller responses are not compressed, because they fit into one packet anyway.
    private static let minBytes = 1_000
    /// Larger responses take milliseconds, so they are compressed on a pool.
    private static let maxInlineBytes = 64 << 10
    private static let textTypes = ["text/", "application/json", "image/svg+xml"]

    private let pool = FairPool()

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        var response = try await next(request, context)
        guard Self.isCompressible(response) else { return response }
        response.headers[.vary] = HTTPField.Name.acceptEncoding.rawName
        guard request.acceptsGzip else { return response }
        let body = try await response.body.collected()
        let compressed = await compress(body, for: request)
        response.body = ResponseBody(byteBuffer: compressed ?? body)
        if compressed != nil { response.headers[.contentEncoding] = "gzip" }
        return response
    }

    /// Replies to inputs are by far the most frequent, so they take the fastest level.
    private func compress(_ body: ByteBuffer, for request: Request) async -> ByteBuffer? {
        if body.readableBytes <= Self.maxInlineBytes {
            return body.gzipped(level: request.method == .get ? .standard : .fastest)
        }
        return await pool.run(for: request.headers[.cookie] ?? "") { body.gzipped(level: .standard) }
    }

    private static func isCompressible(_ response: Response) -> Bool {
        let headers = response.headers
        guard response.body.contentLength ?? 0 >= minBytes, headers[.contentEncoding] == nil,
            !headers[values: .cacheControl].contains(Response.secretCacheControl), let type = headers[.contentType]
        else { return false }
        return textTypes.contains(where: type.hasPrefix)
    }
}

extension ResponseBody {
    func collected() async throws -> ByteBuffer {
        let collector = BodyCollector()
        try await write(collector)
        return collector.buffer
    }
}

private final class BodyCollector: ResponseBodyWriter {
    private(set) var buffer = ByteBuffer()

    func write(_ part: ByteBuffer) { buffer.writeImmutableBuffer(part) }
    func finish(_ trailingHeaders: HTTPFields?) {}
}

extension Request {
    /// Whether `Accept-Encoding` lists gzip, or else `*`, with a weight above zero.
    var acceptsGzip: Bool {
        let codings = (headers[.acceptEncoding] ?? "").lowercased().filter { !$0.isWhitespace }
            .split(separator: ",").map { $0.split(separator: ";") }
        guard let coding = codings.first(where: { $0.first == "gzip" }) ?? codings.first(where: { $0.first == "*" })
        else { return false }
        guard let weight = coding.first(where: { $0.hasPrefix("q=") }) else { return true }
        return Double(weight.dropFirst(2)) ?? 0 > 0
    }
}

extension Response {
    fileprivate static let secretCacheControl = "no-store, no-transform"

    /// A page that contains a personal link. Neither this server nor a proxy may compress it: the compressed length
    /// would show whether other text on the page repeats a part of the link (the BREACH attack).
    package static func secretPage(_ page: String) -> Response {
        var response = Response.page(page)
        response.headers[.cacheControl] = secretCacheControl
        return response
    }
}
