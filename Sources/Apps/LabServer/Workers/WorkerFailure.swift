import HTTPTypes

/// Why a worker ended before it answered.
enum WorkerFailure: Sendable, Hashable, Codable {
    /// A trap, a stack overflow or a failed allocation.
    case crashed
    /// The server killed it to stay within its memory.
    case outOfMemory
    /// It was killed externally, or could not start. Its requests may not be the cause.
    case unavailable
}

/// How a request has reached its handler.
enum Delivery: Sendable, Hashable, Codable {
    case first
    /// A worker exited while it had the request, and may have handled it.
    case repeated
    /// The request has crashed an isolated worker. The handler reports this instead of trying again.
    case failed(WorkerFailure)
}

extension SiteError {
    init(_ failure: WorkerFailure) {
        switch failure {
        case .crashed:
            self.init(
                .internalServerError,
                "This input crashed the simulator and was not saved. Your earlier work is safe. Please tell your instructor."
            )
        case .outOfMemory: self = .outOfMemory
        case .unavailable: self.init(.serviceUnavailable, "The server could not finish your request. Try again.")
        }
    }

    static let outOfMemory = SiteError(
        .serviceUnavailable,
        "The server does not have enough memory for this, so nothing was changed. Use less data, or try again later.")
}
