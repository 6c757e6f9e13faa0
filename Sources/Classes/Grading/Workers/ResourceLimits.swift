import Foundation

/// Limits for a process that runs untrusted submissions or labs. The system ends the process when it exceeds them.
package enum ResourceLimits {
    /// The CPU time limit for replaying one file.
    package static let maxMinutes = 5
    package static let maxGiB = 4

    /// A lower limit that the calling shell has set stays in force.
    private static let secondsPerFile = Int(min(limit(RLIMIT_CPU).rlim_cur, rlim_t(maxMinutes * 60)))

    /// Limits this process's memory, and grants it the CPU time for one more file.
    package static func applyForNextFile() {
        lower(RLIMIT_CORE, to: 0)
        lower(RLIMIT_AS, to: maxGiB << 30)
        // The thread that started this process may have blocked all signals, and a process inherits that.
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
        var used = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &used)
        lower(RLIMIT_CPU, to: used.ru_utime.tv_sec + used.ru_stime.tv_sec + secondsPerFile)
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
