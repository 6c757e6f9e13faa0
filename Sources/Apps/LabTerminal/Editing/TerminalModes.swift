import Foundation
import Synchronization

/// The terminal's settings while the line editor is in use.
///
/// Echo is off, because the editor shows typed-ahead text when it reads it. Bracketed paste is on, so that the terminal
/// marks pasted text.
enum TerminalModes {
    private static let descriptor = STDIN_FILENO
    /// The terminal's original `c_lflag`; 0 while nothing is changed.
    private static let originalFlags = Atomic<UInt32>(0)
    private static let usesBracketedPaste = Atomic<Bool>(false)

    /// Applies the settings until `restore()`. A signal that ends the program restores them too.
    static func apply(bracketedPaste: Bool) {
        var modes = termios()
        guard tcgetattr(descriptor, &modes) == 0 else { return }
        originalFlags.store(modes.c_lflag, ordering: .sequentiallyConsistent)
        usesBracketedPaste.store(bracketedPaste, ordering: .sequentiallyConsistent)
        modes.c_lflag &= ~UInt32(ECHO)
        tcsetattr(descriptor, TCSANOW, &modes)
        setBracketedPaste(true)
        for number in [SIGTERM, SIGHUP] {
            signal(number) { number in
                TerminalModes.restore()
                _exit(128 + number)
            }
        }
    }

    /// Restores the original settings while another program uses the terminal.
    static func suspended(_ body: () -> Bool) -> Bool {
        guard originalFlags.load(ordering: .sequentiallyConsistent) != 0 else { return body() }
        restore()
        defer { apply(bracketedPaste: usesBracketedPaste.load(ordering: .sequentiallyConsistent)) }
        return body()
    }

    /// Safe to call in a signal handler.
    static func restore() {
        let flags = originalFlags.exchange(0, ordering: .sequentiallyConsistent)
        guard flags != 0 else { return }
        setBracketedPaste(false)
        var modes = termios()
        guard tcgetattr(descriptor, &modes) == 0 else { return }
        modes.c_lflag = flags
        tcsetattr(descriptor, TCSANOW, &modes)
    }

    static func setBracketedPaste(_ isOn: Bool) {
        guard usesBracketedPaste.load(ordering: .sequentiallyConsistent) else { return }
        let sequence: StaticString = isOn ? "\u{1B}[?2004h" : "\u{1B}[?2004l"
        _ = write(STDOUT_FILENO, sequence.utf8Start, sequence.utf8CodeUnitCount)
    }
}
