import Foundation
import HTTPTypes
import Hummingbird
import NIOCore

/// Adds the path of the public URL to the root-relative addresses in pages and redirects.
///
/// Text that users write is never changed, because `Markup` escapes its quotation marks.
struct PathPrefixMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    private static let attributes: [[UInt8]] = ["href", "action", "formaction", "src", "data-source"].map {
        Array(" \($0)".utf8)
    }

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        var response = try await next(request, context)
        let prefix = context.siteURL.prefix
        guard !prefix.isEmpty else { return response }
        if let location = response.headers[.location], location.hasPrefix("/") {
            response.headers[.location] = prefix + location
        }
        guard response.headers[.contentType]?.hasPrefix("text/html") == true else { return response }
        let page = try await response.body.collected()
        response.body = ResponseBody(byteBuffer: page.withUnsafeReadableBytes { Self.adding(prefix, to: $0) })
        return response
    }

    private static func adding(_ prefix: String, to page: UnsafeRawBufferPointer) -> ByteBuffer {
        var result = ByteBufferAllocator().buffer(capacity: page.count + 64 * prefix.utf8.count)
        var (copied, position) = (0, 0)
        while let slash = nextSlash(in: page, from: position) {
            position = slash + 1
            guard isAddress(at: slash, in: page) else { continue }
            result.writeBytes(UnsafeRawBufferPointer(rebasing: page[copied..<slash]))
            result.writeString(prefix)
            copied = slash
        }
        result.writeBytes(UnsafeRawBufferPointer(rebasing: page[copied...]))
        return result
    }

    private static func nextSlash(in page: UnsafeRawBufferPointer, from position: Int) -> Int? {
        guard let start = page.baseAddress, let found = memchr(start + position, 0x2F, page.count - position) else {
            return nil
        }
        return UnsafeRawPointer(found) - start
    }

    /// An address that starts with two slashes names another host.
    private static func isAddress(at slash: Int, in page: UnsafeRawBufferPointer) -> Bool {
        guard slash >= 2, page[slash - 1] == UInt8(ascii: "\""), page[slash - 2] == UInt8(ascii: "="),
            slash + 1 < page.count, page[slash + 1] != UInt8(ascii: "/")
        else { return false }
        return attributes.contains { page[..<(slash - 2)].suffix($0.count).elementsEqual($0) }
    }
}
