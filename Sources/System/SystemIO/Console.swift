import Foundation

/// Standard output and standard error.
package enum Console {
    /// Writing to a closed pipe then fails with an error instead of ending the process by SIGPIPE.
    package static func ignoreClosedPipes() {
        signal(SIGPIPE, SIG_IGN)
    }

    /// Keeps a file that is opened later from taking the place of a closed standard input, output or error.
    package static func reserveClosedDescriptors() {
        for descriptor in STDIN_FILENO...STDERR_FILENO where fcntl(descriptor, F_GETFD) == -1 {
            // `open` returns the lowest free number, which is `descriptor`. It is read-only, so writes to it still
            // fail.
            _ = open("/dev/null", O_RDONLY)
        }
    }

    /// Discards the text if the reader of a pipe, such as `head`, has exited, so that the command keeps its exit status.
    package static func write(_ text: String) throws(PlainError) {
        do {
            try FileHandle.standardOutput.write(contentsOf: Data(text.utf8))
        } catch {
            let code = Int32(((error as NSError).userInfo[NSUnderlyingErrorKey] as? NSError)?.code ?? Int(EIO))
            guard code != EPIPE else { return }
            throw PlainError("Cannot write to standard output: \(String(cString: strerror(code))).")
        }
    }

    /// Whether standard output is a pipe whose reader has exited.
    package static var isPipeClosed: Bool {
        var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
        return poll(&output, 1, 0) == 1 && output.revents & Int16(POLLERR) != 0
    }

    package static func print(_ line: String) throws(PlainError) {
        try write(line + "\n")
    }

    /// Writes `shardlab: message` to standard error. A failure is ignored, since it could not be reported anywhere.
    package static func printError(_ message: String) {
        try? FileHandle.standardError.write(contentsOf: Data("shardlab: \(message)\n".utf8))
    }

    package static func print(_ lines: [String]) throws(PlainError) {
        for line in lines { try print(line) }
    }

    /// Prints a command's result as indented JSON with sorted keys.
    package static func printJSON(_ value: some Encodable) throws {
        try print(String(decoding: try JSONEncoder.sorted(isIndented: true).encode(value), as: UTF8.self))
    }
}
