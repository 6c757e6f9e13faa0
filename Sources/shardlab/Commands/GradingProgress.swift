import Grading
import LabTerminal
import Synchronization
import SystemIO

/// Grades files in worker processes, and shows how many are done if standard error is a terminal.
func gradeShowingProgress(_ files: [SubmittedFile], labs: String?) -> [VerifiedFile] {
    let done = Mutex(0)
    let text = { @Sendable in "\(done.withLock { $0 }) of \(files.count) files verified" }
    return ProgressLine.during(text, isShown: TerminalFacts.canRedrawErrors) {
        Grader.workers(WorkerCommand(labs: labs)).grade(files) { count in done.withLock { $0 = max($0, count) } }
    }
}
