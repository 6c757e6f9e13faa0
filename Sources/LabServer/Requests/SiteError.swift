import Hummingbird
import LabHosting
import Progress

/// A request that is answered with a page that says why.
struct SiteError: Error {
    let status: HTTPResponse.Status
    let text: String

    init(_ status: HTTPResponse.Status, _ text: String) {
        self.status = status
        self.text = text
    }

    init(_ error: HostingError) {
        self.init(Self.status(of: error), error.text)
    }

    private static func status(of error: HostingError) -> HTTPResponse.Status {
        switch error {
        case .stale, .noCopy, .notOnCopy: .conflict
        case .forbidden: .forbidden
        case .busy: .tooManyRequests
        case .refused: .contentTooLarge
        case .attempt(.progress(.attemptTaken)), .progress(.attemptTaken): .conflict
        case .noLab: .notFound
        case .attempt(.progress), .progress: .serviceUnavailable
        case .attempt: .conflict
        }
    }
}
