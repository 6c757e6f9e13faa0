package import HTTPTypes
package import Hummingbird
import NIOCore

extension Response {
    package static func page(_ page: String, status: HTTPResponse.Status = .ok) -> Response {
        text(page, type: "text/html; charset=utf-8", status: status)
    }

    package static func text(
        _ text: String, type: String = "text/plain; charset=utf-8", status: HTTPResponse.Status = .ok
    ) -> Response {
        Response(
            status: status, headers: [.contentType: type], body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
    }

    /// A style sheet, script or icon. Browsers may cache it if its address has the current version.
    static func file(named name: String, version: String?, for request: Request) throws -> Response {
        guard let file = PageFiles.file(named: name) else { throw SiteError(.notFound, "File not found.") }
        let caching =
            PageFiles.isCached && version == PageFiles.version ? "public, max-age=31536000, immutable" : "no-cache"
        return file.response(to: request, cacheControl: caching)
    }

    package static func seeOther(_ path: String, setting cookie: Cookie? = nil) -> Response {
        var response = Response(status: .seeOther, headers: [.location: URLPrefix.applied(to: path)])
        if let cookie { response.setCookie(cookie) }
        return response
    }
}
