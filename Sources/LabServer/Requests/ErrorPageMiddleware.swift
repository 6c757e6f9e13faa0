import HTTPTypes
import Hummingbird
import LabHosting
import Logging
import Progress

/// Turns errors into pages, and logs those that the server's operator should know about.
struct ErrorPageMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async -> Response {
        do {
            return try await next(request, context)
        } catch {
            let error = Self.siteError(error)
            error.log(to: context.logger)
            return .page(MessagePage.markup(error.message, title: Self.title(for: error.status)), status: error.status)
        }
    }

    private static func title(for status: HTTPResponse.Status) -> String {
        switch status {
        case .notFound: "Not found"
        case .unauthorized: "Sign in"
        case .forbidden: "Not available"
        default: status.kind == .serverError ? "Server error" : "That did not work"
        }
    }

    private static func siteError(_ error: any Error) -> SiteError {
        switch error {
        case let error as SiteError: error
        case let error as HostingError: SiteError(error)
        case let error as ProgressError: SiteError(.progress(error) as HostingError)
        case let error as any HTTPResponseError:
            SiteError(error.status, error.status == .notFound ? "Page not found." : "The request is not valid.")
        case is CancellationError: SiteError(.serviceUnavailable, "The server is shutting down. Try again shortly.")
        default: SiteError(.internalServerError, "Something went wrong. Try again.", cause: "\(error)")
        }
    }
}
