import Foundation
package import LabLibrary
import Synchronization

/// Replays submissions.
package enum Grader: Sendable {
    /// In worker processes, one for each core: a replay that crashes or never ends only gets its own file refused.
    case workers(WorkerCommand)
    /// In this process and without limits, for files that are trusted.
    case inProcess(GradingEditions)

    /// The results are in the order of the files. `progress` is called with the number of files that are done.
    package func grade(_ files: [SubmittedFile], progress: @Sendable (Int) -> Void = { _ in }) -> [VerifiedFile] {
        switch self {
        case .workers(let command): return Self.grade(files, in: command, progress: progress)
        case .inProcess(let editions):
            let reader = SubmittedFileReader()
            return files.enumerated().map { index, file in
                defer { progress(index + 1) }
                return VerifiedFile(file, reader, editions)
            }
        }
    }

    private static func grade(
        _ files: [SubmittedFile], in command: WorkerCommand, progress: @Sendable (Int) -> Void
    ) -> [VerifiedFile] {
        let results = Mutex<[VerifiedFile?]>(files.map { _ in nil })
        let taken = Atomic(0)
        let done = Atomic(0)
        let cores = ProcessInfo.processInfo.activeProcessorCount
        DispatchQueue.concurrentPerform(iterations: min(cores, files.count)) { _ in
            let worker = GradingWorker(command)
            while case let index = taken.add(1, ordering: .relaxed).oldValue, index < files.count {
                let result = worker.grade(files[index])
                results.withLock { $0[index] = result }
                progress(done.add(1, ordering: .relaxed).newValue)
            }
            worker.stop()
        }
        return results.withLock { $0.compactMap(\.self) }
    }
}
