import Classroom
import Foundation
import Grading
import LabEngine
package import LabLibrary
import SystemIO

/// The process that checks one pack. It gets the pack on standard input, and prints its progress and its report.
package enum PackCheckWorker {
    enum Message: Codable {
        case progress(PackProgress)
        case report(PackReport)
    }

    package static func run(library: LabSearchPath) throws -> Never {
        ResourceLimits.applyForNextFile()
        let request = try JSONLine.decode(PackCheck.Request.self, from: readLine() ?? "")
        // Exit when the server closes standard input, so that a lab that loops cannot outlive it.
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
