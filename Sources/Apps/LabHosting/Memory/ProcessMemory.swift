import Foundation

/// The memory that processes really use. An estimate would have to know every table of a sandbox.
package enum ProcessMemory {
    static let pageBytes = sysconf(Int32(_SC_PAGESIZE))

    /// Resident memory without mapped files; 0 if the process has ended.
    package static func bytes(of process: Int32) -> Int {
        let pages = ProcFile.text("/proc/\(process)/statm").utf8.split(separator: UInt8(ascii: " "), maxSplits: 3)
            .compactMap { Int(Substring($0)) }
        return pages.count > 2 ? (pages[1] - pages[2]) * pageBytes : 0
    }

    /// Returns freed memory to the system, which `free` does only at the end of the heap.
    static func trim() {
        _ = mallocTrim?(0)
    }

    /// Swift does not import `malloc_trim`.
    private static let mallocTrim = dlsym(nil, "malloc_trim").map {
        unsafeBitCast($0, to: (@Sendable @convention(c) (Int) -> Int32).self)
    }
}

/// What a thread has used since it started.
struct ThreadUsage: Sendable {
    /// The new pages that it has touched, whether or not they were freed since.
    let touchedBytes: Int
    let cpuSeconds: Int

    /// `RUSAGE_THREAD`, which Swift does not import.
    private static let callingThread: __rusage_who_t = 1

    static var current: ThreadUsage {
        var usage = rusage()
        getrusage(callingThread, &usage)
        return ThreadUsage(
            touchedBytes: usage.ru_minflt * ProcessMemory.pageBytes,
            cpuSeconds: usage.ru_utime.tv_sec + usage.ru_stime.tv_sec)
    }

    /// The kernel's id of the calling thread; 0 if it is unknown.
    static var currentID: pid_t {
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 64) { link in
            let count = link.withMemoryRebound(to: CChar.self) { link in
                link.baseAddress.map { readlink("/proc/thread-self", $0, link.count) } ?? 0
            }
            let digits = link.prefix(max(count, 0)).split(separator: UInt8(ascii: "/")).last
            return digits.flatMap { pid_t(String(decoding: $0, as: UTF8.self)) } ?? 0
        }
    }

    /// The usage of another thread of this process; nil if it has ended.
    static func of(_ thread: pid_t) -> ThreadUsage? {
        // The fields after the thread's name, see proc_pid_stat(5).
        let fields = ProcFile.text("/proc/self/task/\(thread)/stat").split(separator: ")").last?.split(separator: " ")
        guard let fields, fields.count > 12, let faults = Int(fields[7]), let user = Int(fields[11]),
            let system = Int(fields[12])
        else { return nil }
        return ThreadUsage(
            touchedBytes: faults * ProcessMemory.pageBytes, cpuSeconds: (user + system) / sysconf(Int32(_SC_CLK_TCK)))
    }

    static func - (later: ThreadUsage, earlier: ThreadUsage) -> ThreadUsage {
        ThreadUsage(
            touchedBytes: later.touchedBytes - earlier.touchedBytes, cpuSeconds: later.cpuSeconds - earlier.cpuSeconds)
    }
}

private enum ProcFile {
    /// Empty if it cannot be read. Foundation would take several times as long.
    static func text(_ path: String) -> String {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return "" }
        defer { close(descriptor) }
        return String(unsafeUninitializedCapacity: 1_024) { max(read(descriptor, $0.baseAddress, $0.count), 0) }
    }
}
