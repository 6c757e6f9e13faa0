import Classroom
import Foundation
import Grading
import LabEngine
package import LabLibrary
import SystemIO

/// The process that checks one pack. It gets the pack on standard input, and prints its progress and its report.
package enum PackCheckProcess {
    enum Message: Codable {
        case progress(PackProgress)
        case report(PackReport)
    }

    /// The value of `serve --worker-for`.
    static let role = "packCheck"

    static func line(of request: PackCheck.Request) throws -> String { try JSONLine.encode(request) }

    package static func run(library: LabSearchPath) throws -> Never {
        ResourceLimits.applyForNextFile()
        // If the machine runs out of memory, the kernel then kills this process before the learners' workers.
        try? "1000".write(toFile: "/proc/self/oom_score_adj", atomically: false, encoding: .utf8)
        // The server's call may come too late: it does not affect threads that have already started.
        setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 19)
        let request = try JSONLine.decode(PackCheck.Request.self, from: readLine() ?? "")
        // A lab that loops must not outlive the server, which holds the other end.
        Thread.detachNewThread {
            var byte: UInt8 = 0
            while read(STDIN_FILENO, &byte, 1) > 0 {}
            _exit(0)
        }
        let report = PackCheck.report(on: request, library: library) { try? send(.progress($0)) }
        try send(.report(report))
        _exit(0)
    }

    private static func send(_ message: Message) throws { try Console.print(JSONLine.encode(message)) }
}
