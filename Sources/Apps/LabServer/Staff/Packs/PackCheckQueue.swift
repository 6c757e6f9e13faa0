import Classroom
import Foundation
import Grading
import LabHosting
import LabLibrary
import Logging
import Storage
import Synchronization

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

/// Checks the pending packs of all classes in the background, one at a time and on one server at a time.
final class PackCheckQueue: Sendable {
    private struct State {
        var hasThread = false
        /// Whether a pack was queued after the thread read the queue.
        var hasMore = false
        var running: (pack: Int64, process: ChildProcess)?
    }

    /// As much as a main thread has, which `PackChecker.inProcess` needs.
    private static let stackBytes = 8 << 20

    private let classes: ClassStore
    private let checker: PackChecker
    private let state = Mutex(State())

    init(classes: ClassStore, checker: PackChecker) {
        (self.classes, self.checker) = (classes, checker)
    }

    /// From now on, resumes checks left unfinished by a restart, a storage error or another server.
    func start() {
        resumeIfPending()
        Lease.poll(for: self) { $0.resumeIfPending() }
    }

    private func resumeIfPending() {
        if (try? classes.nextPendingPack()) != nil { resume() }
    }

    func resume() {
        let isRunning = state.withLock { state in
            defer { (state.hasThread, state.hasMore) = (true, true) }
            return state.hasThread
        }
        guard !isRunning else { return }
        let thread = Thread { [self] in work() }
        thread.stackSize = Self.stackBytes
        thread.start()
    }

    /// Ends the check of a pack that has been deleted.
    func cancel(_ id: Int64) {
        state.withLock { if $0.running?.pack == id { $0.running?.process.stop() } }
    }

    private func work() {
        while claimWork() {
            do {
                guard try classes.nextPendingPack() != nil,
                    let lease = try Lease("pack checks", in: classes.progress, whenRenewed: stopIfCancelled)
                else { continue }
                defer { lease.release() }
                while lease.isHeld, let pack = try classes.nextPendingPack() {
                    let report = try check(pack, under: lease)
                    guard lease.isHeld else { break }
                    try classes.finishCheck(ofPack: pack.id, report: report, clock: PersistedSession.now())
                }
            } catch {
                Logger.server.error("A pack could not be checked: \(error)")
            }
        }
    }

    /// Another server may have cancelled the check, or taken it over.
    private func stopIfCancelled(_ lease: Lease) {
        guard let id = state.withLock({ $0.running?.pack }) else { return }
        if !lease.isHeld || (try? classes.isPending(pack: id)) == false { cancel(id) }
    }

    /// False if there is nothing new, and the thread must end.
    private func claimWork() -> Bool {
        state.withLock { state in
            (state.hasThread, state.hasMore) = (state.hasMore, false)
            return state.hasThread
        }
    }

    private func check(_ pack: UploadedPack, under lease: Lease, retries: Int = 1) throws -> PackReport {
        var progress = PackProgress()
        guard lease.isHeld, try classes.setProgress(progress, ofPack: pack.id) else { return PackReport() }
        let request = PackCheck.Request(fileName: pack.fileName, content: Data(try classes.content(ofPack: pack.id)))
        switch checker {
        case .inProcess(let library):
            return PackCheck.report(on: request, library: library) { _ = try? classes.setProgress($0, ofPack: pack.id) }
        case .process(let executable, let arguments):
            guard let process = ChildProcess(executable, arguments: arguments, isBackground: true) else {
                return PackReport([.init("The server could not start the check. Upload the pack again later.")])
            }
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
        state.withLock { $0.running = (id, process) }
        defer { state.withLock { $0.running = nil } }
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
