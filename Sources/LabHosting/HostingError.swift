package import Progress

/// Why an input was not taken, or an attempt cannot be shown. Nothing has changed then.
package enum HostingError: Error, Sendable {
    /// The page from which it came is older than the attempt, which is given as it is now.
    case stale(LiveAttempt)
    /// The copy of the sandbox is gone that the page shows.
    case noCopy(LiveAttempt)
    /// The input would count, and so cannot be used on the copy of the sandbox.
    case notOnCopy
    /// Too many inputs wait for this attempt.
    case busy
    /// The input is too long, or the journal is full.
    case refused(String)
    /// The mode or the course does not allow it.
    case forbidden(String)
    /// The lab does not exist or cannot be played.
    case noLab(String)
    case attempt(AttemptError)
    case progress(ProgressError)

    package var text: String {
        switch self {
        case .stale: "This lab has moved on in another window. Here it is as it is now; your last input was not taken."
        case .noCopy:
            "The copy of your sandbox is gone, and your last input was not taken. Here is your own sandbox; you can copy it again."
        case .notOnCopy: "Only commands and undo work on a copy. Go back to your sandbox first."
        case .busy: "Several inputs are waiting already. Wait for their answers, then try again."
        case .refused(let text), .forbidden(let text), .noLab(let text): text
        case .attempt(.progress(.attemptTaken(let lab, let holder))), .progress(.attemptTaken(let lab, let holder)):
            "\(lab) is open at a terminal (\(holder)). End it there with :quit, then load this page again: it continues where you stopped."
        case .attempt(let error): error.description
        case .progress(let error): error.description
        }
    }
}
