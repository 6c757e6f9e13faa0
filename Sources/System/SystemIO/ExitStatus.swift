/// The exit code of a call. Thrown, it ends a command without a further message.
enum ExitStatus: Int32, Error {
    case success = 0
    /// A check, a lint, a test or a verification failed.
    case failed = 1
    /// An argument or an input is wrong.
    case usageError = 2
    /// A bug in shardlab, as EX_SOFTWARE in sysexits.h.
    case internalError = 70
}
