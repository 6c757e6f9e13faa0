import Foundation

/// Shows a progress line if something takes longer than a second, and removes it at the end.
package enum ProgressLine {
    /// Runs `body`, while another thread draws the line.
    package static func during<T>(_ what: String, isShown: Bool, _ body: () throws -> T) rethrows -> T {
        try during({ what }, isShown: isShown, body)
    }

    /// `what` is called each time the line is drawn.
    package static func during<T>(
        _ what: @escaping @Sendable () -> String, isShown: Bool, _ body: () throws -> T
    ) rethrows -> T {
        guard isShown else { return try body() }
        let ticker = Ticker(what)
        ticker.start()
        defer { ticker.stop() }
        return try body()
    }

    private final class Ticker: Sendable {
        private let what: @Sendable () -> String
        private let finished = DispatchSemaphore(value: 0)
        private let ended = DispatchSemaphore(value: 0)

        init(_ what: @escaping @Sendable () -> String) {
            self.what = what
        }

        func start() {
            Thread.detachNewThread { [self] in
                var seconds = 1
                var isDrawn = false
                while finished.wait(timeout: .now() + 1) == .timedOut {
                    draw("\r\(what()), \(seconds) s...\(seconds > 2 ? " Press Ctrl-C to stop." : "")")
                    isDrawn = true
                    seconds += 1
                }
                if isDrawn { draw("\r\u{1B}[K") }
                ended.signal()
            }
        }

        /// A failure is ignored: there is nowhere left to report it.
        private func draw(_ text: String) {
            _ = text.withCString { write(STDERR_FILENO, $0, strlen($0)) }
        }

        func stop() {
            finished.signal()
            ended.wait()
        }
    }
}
