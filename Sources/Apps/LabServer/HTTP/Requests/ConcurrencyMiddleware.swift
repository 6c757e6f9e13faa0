import Grading
import HTTPTypes
import Hummingbird
import Storage
import Synchronization

/// Limits the requests that a person has open, and the uploads that the server holds in memory.
final class ConcurrencyMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    private struct Usage {
        var requests: Int = 0
        var uploadBytes: Int = 0
    }

    /// The limit per person. Over HTTP/2, a browser requests all images of a lab at once.
    private static let maxRequests = 128
    private static let maxTotalUploadBytes = 128 << 20
    /// More than a browser opens over HTTP/1. Each further one delays a person's next request.
    private static let maxUndelayedRequests: Int = 7
    private static let maxDelaySeconds: Int = 2

    private let usages = Mutex<[PersonID: Usage]>([:])

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let person = context.knownVisitor?.person.id else { return try await next(request, context) }
        // Only the routes for staff read uploads.
        let bytes: Int = context.knownMembership == nil ? 0 : Self.uploadBytes(of: request)
        if let refusal = admit(person, uploading: bytes) { throw SiteError(.tooManyRequests, refusal) }
        defer { release(person, uploading: bytes) }
        let excess = usages.withLock { $0[person]?.requests ?? 0 } - Self.maxUndelayedRequests
        if excess > 0, Self.mayDelay(route: context.endpointPath ?? "") {
            try await Task.sleep(for: min(.milliseconds(100 * excess), .seconds(Self.maxDelaySeconds)))
        }
        return try await next(request, context)
    }

    /// A page requests its files all at once, and a draft must not miss its deadline.
    private static func mayDelay(route: String) -> Bool {
        !route.split(separator: "/").contains {
            ["files", ImageRoutes.folder, Thumbnails.fileName, DraftRoutes.part].contains(String($0))
        }
    }

    private static func uploadBytes(of request: Request) -> Int {
        guard MultipartForm.boundary(in: request.headers[.contentType] ?? "") != nil else { return 0 }
        return min(request.headers[.contentLength].flatMap { Int($0) } ?? .max, UploadUnpacker.maxUploadBytes)
    }

    /// Counts the request, or returns why it is refused.
    private func admit(_ person: PersonID, uploading bytes: Int) -> String? {
        usages.withLock { usages -> String? in
            let own: Usage = usages[person] ?? Usage()
            guard own.requests < Self.maxRequests else {
                return "You have \(Self.maxRequests) requests waiting. Try again when they have finished."
            }
            let total: Int = bytes == 0 ? 0 : usages.values.reduce(bytes) { $0 + $1.uploadBytes }
            guard own.uploadBytes + bytes <= UploadUnpacker.maxUploadBytes, total <= Self.maxTotalUploadBytes else {
                return
                    "Other uploads are in progress. The limit is \(UploadUnpacker.maxUploadBytes >> 20) MiB at a time "
                    + "per person, and \(Self.maxTotalUploadBytes >> 20) MiB in total. Try again shortly."
            }
            usages[person] = Usage(requests: own.requests + 1, uploadBytes: own.uploadBytes + bytes)
            return nil
        }
    }

    private func release(_ person: PersonID, uploading bytes: Int) {
        usages.withLock { usages in
            usages[person]?.requests -= 1
            usages[person]?.uploadBytes -= bytes
            if usages[person]?.requests == 0 { usages[person] = nil }
        }
    }
}
