import Foundation
import HTTPTypes
import Hummingbird
import LabShell

/// Rejects a URL or header whose combining marks would take quadratic time. `FormReader` does the same for forms.
struct TextLimitMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        try Self.check([request.head.authority ?? ""] + request.headers.map(\.value))
        let parts: [String] = request.uri.path.utf8.split(separator: UInt8(ascii: "/")).map {
            String(decoding: $0, as: UTF8.self)
        }
        try Self.check(parts.map { $0.removingPercentEncoding ?? $0 })
        try Self.check(request.query)
        return try await next(request, context)
    }

    static func check(_ fields: FormFields) throws { try check(fields.pairs.flatMap { [$0.name, $0.value] }) }

    private static func check(_ texts: [String]) throws {
        guard texts.contains(where: CombiningMarks.exceedLimit) else { return }
        throw SiteError(
            .badRequest,
            "A character has more than \(CombiningMarks.maxRun) combining marks, such as accents. Remove them and try again."
        )
    }
}
