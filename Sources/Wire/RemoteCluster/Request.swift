import BSON
import Dispatch
import LabShell
import SimKernel
import Synchronization

/// A command that is queued or running on a client, while the shell waits and checks for Control-C.
final class Request: Sendable {
    struct Answer: Sendable {
        let reply: BSONDocument
        let isFromStandalone: Bool
    }

    private enum State {
        case connecting, sent, cancelled
        case finished(Result<Answer, DriverFailure>)
    }

    let command: BSONDocument
    let database: String
    private let state = Mutex<State>(.connecting)
    private let done = DispatchSemaphore(value: 0)

    init(_ command: BSONDocument, database: String) {
        self.command = command
        self.database = database
    }

    var isCancelled: Bool { state.withLock { if case .cancelled = $0 { true } else { false } } }

    /// False if the shell has given up: then the command must not be sent.
    func beginSending() -> Bool {
        state.withLock { state in
            guard case .connecting = state else { return false }
            state = .sent
            return true
        }
    }

    func finish(_ result: Result<Answer, DriverFailure>) {
        state.withLock { $0 = .finished(result) }
        done.signal()
    }

    enum Outcome {
        case finished(Result<Answer, DriverFailure>)
        case abandoned(wasSent: Bool)
    }

    func wait(timeout: Micros?, stop: StopRequest?) -> Outcome {
        let deadline: DispatchTime = timeout.map { .now() + .microseconds(Int($0)) } ?? .distantFuture
        while done.wait(timeout: .now() + .milliseconds(20)) == .timedOut {
            if stop?.isRequested == true || DispatchTime.now() >= deadline { break }
        }
        return state.withLock { state in
            switch state {
            case .finished(let result): return .finished(result)
            case .sent: return .abandoned(wasSent: true)
            case .connecting, .cancelled:
                state = .cancelled
                return .abandoned(wasSent: false)
            }
        }
    }
}
