import Foundation

/// An editor or a pager, which uses the terminal until it exits.
enum ForegroundProgram {
    /// The exit code of a shell that has not found the program.
    static let notFound: Int32 = 127

    /// Runs a shell command, which may have options as in git's variables.
    ///
    /// - Parameters:
    ///   - argument: What the command gets as `$1`.
    ///   - input: Its standard input, instead of ours.
    /// - Returns: Its exit code, or nil if a signal ended it.
    static func run(_ command: String, argument: String = "", input: String? = nil) -> Int32? {
        let pipe = Pipe()
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        if input != nil {
            posix_spawn_file_actions_adddup2(&actions, pipe.fileHandleForReading.fileDescriptor, STDIN_FILENO)
        }
        posix_spawn_file_actions_addclose(&actions, pipe.fileHandleForWriting.fileDescriptor)
        // Without the trap, Ctrl-C would end the shell even if the program handles it.
        let arguments = ["sh", "-c", "trap : INT; \(command)", "sh", argument]
        let words = arguments.map { strdup($0) }
        defer { for word in words { free(word) } }
        // Foundation's `Process` starts a new process group, which cannot use the terminal.
        var id: pid_t = 0
        guard posix_spawn(&id, "/bin/sh", &actions, nil, words + [nil], environ) == 0 else { return notFound }
        // The program may exit before it has read everything.
        try? pipe.fileHandleForReading.close()
        try? pipe.fileHandleForWriting.write(contentsOf: Data((input ?? "").utf8))
        try? pipe.fileHandleForWriting.close()
        var status: Int32 = 0
        while waitpid(id, &status, 0) < 0, errno == EINTR {}
        return status & 0x7F == 0 ? status >> 8 : nil
    }
}
