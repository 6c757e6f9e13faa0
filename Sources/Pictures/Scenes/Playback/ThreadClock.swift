import Glibc

/// Measures the CPU time of the thread that creates it. Other threads can read it while that thread exists.
package struct ThreadClock: Sendable {
    private var id = Int32()
    private var start = Duration.zero

    package init() {
        pthread_getcpuclockid(pthread_self(), &id)
        start = elapsed
    }

    package var elapsed: Duration {
        var time = timespec()
        clock_gettime(id, &time)
        return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec) - start
    }
}
