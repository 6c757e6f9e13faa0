import Classroom
import Foundation
package import LabLibrary
import Storage
import Synchronization

/// Replays submissions.
package enum Grader: Sendable {
    /// In worker processes, one per core, so that a replay that crashes or hangs fails only its own file.
    case workers(WorkerCommand)
    /// In this process and without limits, for files that are trusted.
    case inProcess(GradingEditions)

    /// The results are in the order of the files. `progress` is called with the number of files that are done.
    package func grade(_ files: [SubmittedFile], progress: @Sendable (Int) -> Void = { _ in }) -> [VerifiedFile] {
        map(files, progress: progress) { file, grade in grade(file) }
    }

    /// A grader whose workers also load the class's uploaded labs. An in-process grader is returned unchanged.
    func includingPacks(of classID: ClassID, in classes: ClassStore) -> Grader {
        guard case .workers(let command) = self, let store = classes.progress.location else { return self }
        return .workers(command.includingPacks(of: classID, in: store))
    }

    /// Calls `body` for each item, on one thread per worker, so that a file is only loaded when a worker is free for it.
    /// The results are in the order of the items.
    func map<Item: Sendable, Value: Sendable>(
        _ items: [Item], progress: @Sendable (Int) -> Void = { _ in },
        _ body: @Sendable (Item, _ grade: (SubmittedFile) -> VerifiedFile) -> Value
    ) -> [Value] {
        map(items, progress: progress, workers: { makeWorker() }, { item, grade in body(item, grade) })
    }

    /// Like the other `map`, with a custom kind of worker.
    func map<Item: Sendable, Worker, Value: Sendable>(
        _ items: [Item], progress: @Sendable (Int) -> Void = { _ in }, workers: @Sendable () -> Worker,
        _ body: @Sendable (Item, Worker) -> Value
    ) -> [Value] {
        let results = Mutex<[Value?]>(items.map { _ in nil })
        let taken = Atomic(0)
        let done = Atomic(0)
        DispatchQueue.concurrentPerform(iterations: min(workerCount, items.count)) { _ in
            let worker: Worker = workers()
            while case let index = taken.add(1, ordering: .relaxed).oldValue, index < items.count {
                let result = body(items[index], worker)
                results.withLock { $0[index] = result }
                progress(done.add(1, ordering: .relaxed).newValue)
            }
        }
        return results.withLock { $0.compactMap(\.self) }
    }

    private var workerCount: Int {
        guard case .workers(let command) = self else { return 1 }
        let cores = ProcessInfo.processInfo.activeProcessorCount
        return command.isBackground ? max(cores / 2, 1) : cores
    }

    private func makeWorker() -> (SubmittedFile) -> VerifiedFile {
        let replay: (SubmittedFile) -> VerifiedFile
        switch self {
        case .workers(let command): replay = WorkerClient(command).grade
        case .inProcess(let editions):
            let reader = SubmittedFileReader()
            replay = { VerifiedFile($0, reader, editions) }
        }
        return { file in
            var result = replay(file)
            result.isAcceptedByStaff = file.isAcceptedByStaff
            result.isInClass = file.isInClass
            return result
        }
    }
}
