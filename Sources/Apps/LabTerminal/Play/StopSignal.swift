import Foundation
import LabShell
import Synchronization

/// Handles Control-C while no line is being read: the first stops the running command, and the second exits with a
/// message.
enum StopSignal {
    /// The address of the text that the signal handler writes, since the handler must not allocate.
    private static let exitMessage = Atomic<Int>(0)

    /// Installs the handler. Call it once per process.
    static func watch(exitMessage message: String) {
        let text = strdup("\n\(message)\n")
        exitMessage.store(Int(bitPattern: text), ordering: .relaxed)
        // This also creates the request, which the handler must not do.
        StopRequest.process.reset()
        signal(SIGINT) { number in
            if StopRequest.process.make() { return }
            TerminalModes.restore()
            if let text = UnsafePointer<CChar>(bitPattern: StopSignal.exitMessage.load(ordering: .relaxed)) {
                _ = write(STDERR_FILENO, text, strlen(text))
            }
            _exit(128 + number)
        }
    }
}
