import Glibc
import SystemIO

extension Benchmark {
    /// The run time of `shardlab --version`, from process start to exit.
    static let version = Benchmark(name: "version") {
        let seconds = try Stopwatch.median(rounds: 21) { try ownProgram(["--version"]) }
        return .time(
            "version", seconds: seconds, wanted: 0.015,
            conditions: Conditions.with("shardlab --version, whole process, median of 21"))
    }

    /// Runs this program and discards its output. Blocks in `waitpid`, so that only the child is measured.
    private static func ownProgram(_ arguments: [String]) throws {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0)
        var words: [UnsafeMutablePointer<CChar>?] = (["shardlab"] + arguments).map { strdup($0) }
        words.append(nil)
        defer { for word in words { free(word) } }
        var child = pid_t()
        guard posix_spawn(&child, "/proc/self/exe", &actions, nil, words, environ) == 0 else { throw failed }
        var status: Int32 = 0
        while waitpid(child, &status, 0) < 0 {
            guard errno == EINTR else { throw failed }
        }
        guard status == 0 else { throw failed }
    }

    private static var failed: PlainError {
        PlainError("shardlab --version failed during the benchmark. Run it to see the error.", kind: .bug)
    }
}
