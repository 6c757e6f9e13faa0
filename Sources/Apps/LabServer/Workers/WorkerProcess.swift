import Foundation
import LabHosting
import Synchronization

/// A child process of the server. Its standard input is a socket, and it exits when the server closes that.
final class WorkerProcess: Sendable {
    private struct State {
        /// Its id may belong to another process from then on.
        var isReaped = false
        var isOutOfMemory = false
    }

    /// How it ended, and the same in words for the log.
    struct Ending {
        let failure: WorkerFailure
        let description: String
    }

    let id: pid_t
    private let state = Mutex(State())

    /// Starts this program again. Returns the server's end of the socket, too.
    static func start(arguments: [String]) throws -> (process: WorkerProcess, socket: Int32) {
        var sockets: [Int32] = [-1, -1]
        guard socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &sockets) == 0 else {
            throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO)
        }
        defer { close(sockets[1]) }
        do {
            return (WorkerProcess(id: try spawn(arguments: arguments, input: sockets[1])), sockets[0])
        } catch {
            close(sockets[0])
            throw error
        }
    }

    private init(id: pid_t) {
        self.id = id
    }

    var memoryBytes: Int { ProcessMemory.bytes(of: id) }

    func kill(forMemory: Bool = false) {
        state.withLock { state in
            guard !state.isReaped else { return }
            if forMemory { state.isOutOfMemory = true }
            Foundation.kill(id, SIGKILL)
        }
    }

    /// Call this once, after its socket has closed. It blocks until the process has released its locks.
    func reap() -> Ending {
        kill()
        let isOutOfMemory = state.withLock { state in
            state.isReaped = true
            return state.isOutOfMemory
        }
        var status: Int32 = 0
        while waitpid(id, &status, 0) < 0, errno == EINTR {}
        if isOutOfMemory { return Ending(failure: .outOfMemory, description: "was killed because memory ran out") }
        switch status & 0x7F {
        case 0: return Ending(failure: .unavailable, description: "exited with code \(status >> 8)")
        case SIGKILL: return Ending(failure: .unavailable, description: "was killed")
        case let signal: return Ending(failure: .crashed, description: "crashed with signal \(signal)")
        }
    }

    private static func spawn(arguments: [String], input: Int32) throws -> pid_t {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO)
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0)

        // Ctrl-C and systemd signal the workers too, but the server still needs them to finish its requests.
        var blocked = sigset_t()
        sigemptyset(&blocked)
        for signal in [SIGINT, SIGTERM] { sigaddset(&blocked, signal) }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        posix_spawnattr_setsigmask(&attributes, &blocked)
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK))

        // A backtrace takes seconds, in which the worker's other requests would wait.
        let environment = ProcessInfo.processInfo.environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }
        let words: [UnsafeMutablePointer<CChar>?] = (["shardlab"] + arguments).map { strdup($0) }
        let variables: [UnsafeMutablePointer<CChar>?] = environment.map { strdup("\($0)=\($1)") }
        defer { for text in words + variables { free(text) } }
        var id: pid_t = 0
        // This path still leads to the running version after the package was upgraded.
        let error = posix_spawn(&id, "/proc/self/exe", &actions, &attributes, words + [nil], variables + [nil])
        guard error == 0 else { throw POSIXError(POSIXErrorCode(rawValue: error) ?? .EIO) }
        return id
    }
}
