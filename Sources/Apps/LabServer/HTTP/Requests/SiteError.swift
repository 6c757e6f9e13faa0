package import Hummingbird
import LabEngine
package import LabHosting
import Logging
import Storage

/// A failed request: its status, what the learner reads, and what the server logs.
package struct SiteError: Error {
    package let status: HTTPResponse.Status
    package let message: String
    /// The detail for the log, which may name paths on the server. Nil for a client error.
    let cause: String?
    private(set) var isTimeUp: Bool = false

    static let notSignedIn = SiteError(
        .unauthorized,
        "You are not signed in. Open ShardLab from your course, open your personal link, or join on the home page.")

    package init(_ status: HTTPResponse.Status, _ message: String, cause: String? = nil) {
        self.status = status
        self.message = message
        self.cause = cause
    }

    package init(_ error: HostingError) {
        switch error {
        case .stale:
            self.init(
                .conflict,
                "This lab has changed in another window, so your last input was ignored. The page is now up to date.")
        case .noCopy:
            self.init(
                .conflict,
                "The copy of your sandbox no longer exists, so your last input was ignored. You are back in your own sandbox."
            )
        case .notOnCopy: self.init(.conflict, "Only commands and undo work on a copy. Go back to your sandbox first.")
        case .busy: self.init(.tooManyRequests, "Too many inputs are waiting. Try again when they have finished.")
        case .stopped: self.init(.conflict, "Stopped. The input had no effect.")
        case .outOfMemory: self = .outOfMemory
        case .timedOut: self.init(.serviceUnavailable, "This took too long and was stopped. Nothing was changed.")
        case .refused(let message): self.init(.contentTooLarge, message)
        case .forbidden(let message): self.init(.forbidden, message)
        case .timeIsUp:
            self.init(.forbidden, InputLimits.timeIsUp)
            isTimeUp = true
        case .notFound(let message): self.init(.notFound, message)
        case .invalidFile(let cause):
            self.init(.notFound, "This lab or its course has errors. The server's log has the details.", cause: cause)
        case .attempt(let error): self.init(error)
        case .progress(let error): self.init(error)
        }
    }

    private init(_ error: AttemptError) {
        switch error {
        case .progress(let error): self.init(error)
        case .session(let error): self.init(.conflict, error.message)
        case .replay, .logicLost, .interrupted:
            self.init(
                .conflict, "Your saved work on this lab cannot be restored. The server's log has the details.",
                cause: error.description)
        }
    }

    private init(_ error: StoreError) {
        switch error {
        case .attemptTaken(let lab, let holder):
            self.init(.conflict, "\(lab) is open in a terminal (\(holder)). Type :quit there, then reload this page.")
        case .unknownLearner: self = .notSignedIn
        case .rejected(let message): self.init(.conflict, message)
        case .newerAnswer: self.init(.conflict, error.description)
        case .learnerBusy(let name, let lab, _):
            self.init(.conflict, "\(name) is working on \(lab) right now, so nothing was deleted. Try again later.")
        case .unreachable(_, _, let outcome):
            self.init(
                .serviceUnavailable,
                "The server cannot reach its database right now. Your earlier work is safe. \(outcome.advice)",
                cause: error.description)
        default:
            self.init(
                .serviceUnavailable,
                "The server cannot access its database, so nothing was saved; please tell your instructor.",
                cause: error.description)
        }
    }

    func log(to logger: Logger) {
        if let cause { logger.error("\(cause)") }
    }
}
