import Foundation
import LabEngine
package import LabLibrary
import Synchronization
import SystemIO

/// Grades submissions in processes of their own, one for each core.
///
/// A file whose replay crashes or never ends is then refused like any other, and the files beside it get their verdict.
package struct GradingProcess: Sendable {
    /// What the replay of one file may take.
    package static let limitMinutes = 5
    static let limitGiB = 4

    /// The folder named by `--labs`.
    let labs: String?
    /// Called after each file with the number of files that are done.
    var progress: @Sendable (Int) -> Void = { _ in }

    package init(labs: String?, progress: @escaping @Sendable (Int) -> Void = { _ in }) {
        self.labs = labs
        self.progress = progress
    }

    /// The results are in the order of the files.
    package func grade(_ files: [HandedInFile]) -> [VerifiedFile] {
        let results = Mutex<[VerifiedFile?]>(files.map { _ in nil })
        let taken = Atomic(0)
        let done = Atomic(0)
        let cores = ProcessInfo.processInfo.activeProcessorCount
        DispatchQueue.concurrentPerform(iterations: min(cores, files.count)) { _ in
            let worker = GradingWorker(labs: labs)
            while case let index = taken.add(1, ordering: .relaxed).oldValue, index < files.count {
                let result = worker.grade(files[index])
                results.withLock { $0[index] = result }
                progress(done.add(1, ordering: .relaxed).newValue)
            }
            worker.end()
        }
        return results.withLock { $0.compactMap(\.self) }
    }

    /// What a process prints for each file.
    struct Line: Codable {
        var file: VerifiedFile
        var isUnreadable: Bool
        var isStray: Bool

        var result: VerifiedFile {
            var result = file
            result.isUnreadable = isUnreadable
            result.isStray = isStray
            return result
        }
    }

    /// Grades the files that `GradingWorker` names on standard input, and prints a line for each.
    package static func serve(_ editions: GradingEditions) throws {
        limitMemory()
        let seconds = min(limit(RLIMIT_CPU).rlim_cur, rlim_t(limitMinutes * 60))
        let contents = HandedInContents()
        while let file = readLine(), !file.isEmpty {
            limitTime(to: Int(seconds))
            let result = VerifiedFile(try JSONLine.decode(HandedInFile.self, from: file), contents, editions)
            let line = Line(file: result, isUnreadable: result.isUnreadable, isStray: result.isStray)
            try Console.print(JSONLine.encode(line))
        }
    }

    package static func limitMemory() {
        lower(RLIMIT_CORE, to: 0)
        lower(RLIMIT_AS, to: limitGiB << 30)
        // The thread that started this process may have blocked all signals, and a process inherits that.
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
    }

    /// Gives the next file its seconds of computing.
    package static func limitTime(to seconds: Int) {
        var used = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &used)
        lower(RLIMIT_CPU, to: used.ru_utime.tv_sec + used.ru_stime.tv_sec + seconds)
    }

    private static func limit(_ resource: __rlimit_resource) -> rlimit {
        var limit = rlimit()
        getrlimit(__rlimit_resource_t(resource.rawValue), &limit)
        return limit
    }

    /// Sets the soft limit. The hard one, which the calling shell may have set, stays.
    private static func lower(_ resource: __rlimit_resource, to value: Int) {
        var limit = limit(resource)
        limit.rlim_cur = min(limit.rlim_max, rlim_t(value))
        setrlimit(__rlimit_resource_t(resource.rawValue), &limit)
    }
}
