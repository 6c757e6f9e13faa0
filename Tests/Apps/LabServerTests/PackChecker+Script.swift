@testable import Grading
@testable import LabServer
@testable import LabSites

extension PackChecker {
    /// Runs a shell script in place of the worker.
    static func script(_ script: String) -> PackChecker {
        var command = WorkerCommand(.packCheck)
        command.executable = "/bin/sh"
        command.arguments = ["-c", script]
        return .worker(command)
    }
}
