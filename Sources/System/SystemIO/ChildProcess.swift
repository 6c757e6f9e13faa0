import Foundation
import Synchronization

/// A child process whose standard input is a socket. It sees the end of its input when this process ends.
package final class ChildProcess: Sendable {
    package enum Kind: Sendable {
        /// It answers on standard output, which is the socket too. Its standard error is discarded.
        case task
        /// It answers on the socket and logs to standard error. It blocks SIGINT and SIGTERM, which a terminal and
        /// systemd send to all processes of a server, because the server needs it to finish its requests.
        case service
    }

    package enum Ending: Sendable, Equatable {
        case exited(code: Int32)
        /// Killed by an external signal, for example during a shutdown. This does not mean that its work was at fault.
        case killed
        /// Killed by `kill(forMemory: true)`.
        case outOfMemory
        /// It reached its CPU time limit.
        case outOfTime
        case crashed(signal: Int32)
    }

    private struct State {
        /// Once the process is reaped, its id may be reused by another process.
        var isReaped = false
        var isOutOfMemory = false
    }

    package let id: Int32
    /// The parent's end of the socket pair. The caller closes it.
    package let socket: Int32
    private let state = Mutex(State())

    /// - Parameter environment: Variables besides those of this process.
    package init(_ kind: Kind, executable: String, arguments: [String], environment: [String: String] = [:]) throws {
        var sockets: [Int32] = [-1, -1]
        guard socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &sockets) == 0 else {
            throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO)
        }
        defer { close(sockets[1]) }
        var actions = Self.fileActions(kind, socket: sockets[1])
        defer { posix_spawn_file_actions_destroy(&actions) }
        var attributes = Self.attributes(kind)
        defer { posix_spawnattr_destroy(&attributes) }
        // Backtraces are off: the caller reports a crash, and other requests would wait seconds for the backtrace.
        let all = ProcessInfo.processInfo.environment.merging(environment) { $1 }
            .merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }
        let words: [UnsafeMutablePointer<CChar>?] = (["shardlab"] + arguments).map { strdup($0) }
        let variables: [UnsafeMutablePointer<CChar>?] = all.map { strdup("\($0)=\($1)") }
        defer { for text in words + variables { free(text) } }
        var id: pid_t = 0
        let error = posix_spawn(&id, executable, &actions, &attributes, words + [nil], variables + [nil])
        guard error == 0 else {
            close(sockets[0])
            throw POSIXError(POSIXErrorCode(rawValue: error) ?? .EIO)
        }
        self.id = id
        socket = sockets[0]
    }

    package func kill(forMemory: Bool = false) {
        state.withLock { state in
            guard !state.isReaped else { return }
            if forMemory { state.isOutOfMemory = true }
            Foundation.kill(id, SIGKILL)
        }
    }

    /// Kills the process if it is still running, and blocks until it has released its locks. Call this once.
    package func reap() -> Ending {
        kill()
        let isOutOfMemory = state.withLock { state in
            state.isReaped = true
            return state.isOutOfMemory
        }
        var status: Int32 = 0
        while waitpid(id, &status, 0) < 0, errno == EINTR {}
        if isOutOfMemory { return .outOfMemory }
        switch status & 0x7F {
        case 0: return .exited(code: status >> 8)
        case SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGKILL: return .killed
        case SIGXCPU: return .outOfTime
        case let signal: return .crashed(signal: signal)
        }
    }

    private static func fileActions(_ kind: Kind, socket: Int32) -> posix_spawn_file_actions_t {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        posix_spawn_file_actions_adddup2(&actions, socket, STDIN_FILENO)
        if kind == .task { posix_spawn_file_actions_adddup2(&actions, socket, STDOUT_FILENO) }
        let discarded = kind == .task ? STDERR_FILENO : STDOUT_FILENO
        posix_spawn_file_actions_addopen(&actions, discarded, "/dev/null", O_WRONLY, 0)
        return actions
    }

    /// A child would otherwise inherit the signals that this process ignores, and those that this thread blocks.
    private static func attributes(_ kind: Kind) -> posix_spawnattr_t {
        var defaults = sigset_t()
        sigfillset(&defaults)
        // Keep SIGHUP ignored under nohup, so that children also survive when the terminal closes.
        sigdelset(&defaults, SIGHUP)
        var blocked = sigset_t()
        sigemptyset(&blocked)
        for signal in [SIGINT, SIGTERM] where kind == .service { sigaddset(&blocked, signal) }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        posix_spawnattr_setsigdefault(&attributes, &defaults)
        posix_spawnattr_setsigmask(&attributes, &blocked)
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        return attributes
    }
}
