import Classroom
import Foundation
import Grading
import LabHosting
import LabLibrary
import Storage

/// How a server checks a pack.
enum PackChecker: Sendable {
    /// In a process that runs `PackCheckProcess`.
    case process(executable: String, arguments: [String])
    /// In this process and without limits, for packs that are trusted.
    case inProcess(LabSearchPath)

    /// A process of this program that finds the same labs.
    init(_ labs: LabProvider) {
        let options: [String?] = [
            labs.library.packStores.first.map { "--data-dir=\($0.dataFolder.path)" },
            labs.library.labsOption.map { "--labs=\($0)" },
        ]
        let arguments: [String] = ["serve", "--worker-for=\(PackCheckProcess.role)"] + options.compactMap(\.self)
        self = .process(executable: "/proc/self/exe", arguments: arguments)
    }
}

/// The background job that checks the pending packs of all classes, one at a time.
struct PackCheckQueue: Sendable {
    let classes: ClassStore
    let checker: PackChecker

    func dueJobs() throws -> [Job] { try classes.nextPendingPack() == nil ? [] : [job] }

    var job: Job {
        Job("pack checks") { lease in
            while !lease.isCancelled, let pack = try classes.nextPendingPack() {
                let report = try check(pack, under: lease)
                if lease.isCancelled { return }
                try classes.finishCheck(ofPack: pack.id, report: report, clock: PersistedSession.now())
            }
        }
    }

    private func check(_ pack: UploadedPack, under lease: Lease, retries: Int = 1) throws -> PackReport {
        var progress = PackProgress()
        guard !lease.isCancelled, try classes.setProgress(progress, ofPack: pack.id) else { return PackReport() }
        let request = PackCheck.Request(fileName: pack.fileName, content: Data(try classes.content(ofPack: pack.id)))
        switch checker {
        case .inProcess(let library):
            return PackCheck.report(on: request, library: library) { _ = try? classes.setProgress($0, ofPack: pack.id) }
        case .process(let executable, let arguments):
            guard let process = ChildProcess(executable, arguments: arguments, isBackground: true) else {
                return PackReport([.init("The server could not start the check. Upload the pack again later.")])
            }
            // Any server can remove the pack.
            lease.observe {
                if lease.isCancelled || (try? classes.isPending(pack: pack.id)) == false { process.stop() }
            }
            defer { lease.observe(nil) }
            if let report = try follow(process, checking: request, of: pack.id, &progress) { return report }
            let ending = process.wait()
            if ending == .killed, retries > 0 { return try check(pack, under: lease, retries: retries - 1) }
            return PackReport([.init(Self.reason(ending, at: progress), file: progress.file)])
        }
    }

    /// Nil if the process ends without a report.
    private func follow(
        _ process: ChildProcess, checking request: PackCheck.Request, of id: Int64, _ progress: inout PackProgress
    ) throws -> PackReport? {
        process.send(try PackCheckProcess.line(of: request))
        while let message = process.receive(PackCheckProcess.Message.self) {
            switch message {
            case .report(let report):
                _ = process.wait()
                return report
            case .progress(let latest):
                progress = latest
                _ = try? classes.setProgress(latest, ofPack: id)
            }
        }
        return nil
    }

    private static func reason(_ ending: ChildProcess.Ending, at progress: PackProgress) -> String {
        let advice = "Run `shardlab \(progress.file == nil ? "lint" : "test")` on your own machine to find the cause."
        switch ending {
        case .outOfTime:
            return "The check was stopped here because it exceeded \(ResourceLimits.maxMinutes) minutes of CPU "
                + "time. Speed up the slowest labs, or split the pack into several."
        case .killed: return "The check was stopped twice, probably because the server ran out of memory. \(advice)"
        case .other:
            return "The check crashed: it needed more than \(ResourceLimits.maxGiB) GiB of memory, or hit a bug in "
                + "shardlab. \(advice)"
        }
    }
}
