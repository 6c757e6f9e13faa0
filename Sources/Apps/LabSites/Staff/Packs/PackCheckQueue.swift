import Classroom
import Foundation
import Grading
import LabEngine
import LabHosting
package import LabLibrary
import Storage
import SystemIO

/// How a server checks a pack, or one of its own labs.
enum PackChecker: Sendable {
    case worker(WorkerCommand)
    /// In this process and without limits, for packs that are trusted.
    case inProcess(LabSearchPath)

    /// Blocks until the check has ended.
    func report(onLab id: String) -> PackReport {
        let request = PackCheck.Request.lab(id: id)
        switch self {
        case .inProcess(let library): return PackCheck.report(on: request, library: library) { _ in }
        case .worker(let command):
            let worker = WorkerClient(command)
            let file = id + ".md"
            switch worker.send(request, answer: { _ in worker.receive(PackCheckWorker.Message.self) }) {
            case .answered(.report(let report)): return report
            case .answered(.progress), .notStarted:
                return PackReport([.init("The server could not start the check. Try again later.", file: file)])
            case .ended(let ending):
                return PackReport([.init(PackCheckQueue.reason(ending, at: PackProgress(file: file)), file: file)])
            }
        }
    }
}

/// The background job that checks the pending packs of all classes, one at a time.
struct PackCheckQueue: Sendable {
    let classes: ClassStore
    let checker: PackChecker

    func dueJobs() throws -> [Job] { try classes.nextPendingPack() == nil ? [] : [job] }

    var job: Job {
        Job("pack checks", pausesAfterCrashes: true) { lease in
            while !lease.isCancelled, let pack = try classes.nextPendingPack() {
                let report = try check(pack, under: lease)
                if lease.isCancelled { return }
                try classes.finishCheck(ofPack: pack.id, report: report, clock: WallTime.now())
            }
        }
    }

    private func check(_ pack: UploadedPack, under lease: Lease) throws -> PackReport {
        let request = PackCheck.Request.pack(
            fileName: pack.fileName, content: Data(try classes.content(ofPack: pack.id)), origin: pack.origin)
        switch checker {
        case .worker(let command): return try check(request, of: pack.id, with: WorkerClient(command), under: lease)
        case .inProcess(let library):
            return PackCheck.report(on: request, library: library) { _ = try? classes.setProgress($0, ofPack: pack.id) }
        }
    }

    private func check(
        _ request: PackCheck.Request, of id: Int64, with worker: WorkerClient, under lease: Lease
    ) throws -> PackReport {
        var progress = PackProgress()
        defer { lease.observe(nil) }
        // Any server can remove the pack.
        let isWanted: @Sendable () -> Bool = { !lease.isCancelled && (try? classes.isPending(pack: id)) != false }
        let outcome = try worker.send(request, shouldRetry: isWanted) { process -> PackReport? in
            progress = PackProgress()
            guard !lease.isCancelled, try classes.setProgress(progress, ofPack: id) else { return PackReport() }
            lease.observe { if !isWanted() { process.kill() } }
            while let message = worker.receive(PackCheckWorker.Message.self) {
                switch message {
                case .report(let report): return report
                case .progress(let latest):
                    progress = latest
                    _ = try? classes.setProgress(latest, ofPack: id)
                }
            }
            return nil
        }
        return switch outcome {
        case .answered(let report): report
        case .notStarted: PackReport([.init("The server could not start the check. Upload the pack again later.")])
        case .ended(let ending): PackReport([.init(Self.reason(ending, at: progress), file: progress.file)])
        }
    }

    fileprivate static func reason(_ ending: ChildProcess.Ending, at progress: PackProgress) -> String {
        let advice = "Run `shardlab \(progress.file == nil ? "lint" : "test")` on your own machine to find the cause."
        switch ending {
        case .outOfTime:
            let remedy = progress.total > 1 ? "the slowest labs, or split the pack into several" : "the lab"
            return "The check was stopped here because it exceeded \(ResourceLimits.maxMinutes) minutes of CPU "
                + "time. Speed up \(remedy)."
        case .killed: return "The check was stopped twice, probably because the server ran out of memory. \(advice)"
        case .exited, .crashed, .outOfMemory:
            return "The check crashed: it needed more than \(ResourceLimits.maxGiB) GiB of memory, or hit a bug in "
                + "shardlab. \(advice)"
        }
    }
}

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
