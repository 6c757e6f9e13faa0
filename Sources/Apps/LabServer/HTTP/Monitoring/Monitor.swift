import Classroom
import Foundation
import LabEngine
package import LabHosting
import Storage
import Synchronization

/// What a server knows about its own state, for load balancers and for Prometheus.
package final class Monitor: Sendable {
    let requests = RequestMetrics()
    package let store: StoreHealth
    /// Whether the server was told to stop, and is waiting for its load balancer to notice.
    let isDraining = Atomic(false)

    private let host: LabHost
    private let workers: WorkerPool?
    private let startTime = Date()
    private let grades: Probe<MetricValues>

    package init(host: LabHost, workers: WorkerPool?) {
        (self.host, self.workers) = (host, workers)
        store = StoreHealth(host.store, workers: workers)
        grades = Probe(lifetime: .seconds(1)) { [classes = ClassStore(host.store)] in
            (try? classes.passbackMetrics(now: WallTime.now())).map { MetricValues(of: $0) }
        }
    }

    /// Why the server should get no requests; nil if it is ready.
    func notReadyReason() async -> String? {
        if isDraining.load(ordering: .relaxed) { return "draining" }
        guard await store.isReadable() else { return StoreFault.unreachable.text }
        workers?.replaceEndedWorkers()
        return workers?.isWorking == false ? "no worker is running" : nil
    }

    func metrics() async -> Exposition {
        var page = Exposition()
        page.declare(.build)
        page.sample(.build, labels: [("version", Release.version)], 1)
        let isUp: Bool = await store.isReadable()
        let fault: StoreFault? = await store.fault()
        let own = MetricValues(values: [
            .startTime: startTime.timeIntervalSince1970.rounded(.down),
            .draining: isDraining.load(ordering: .relaxed) ? 1 : 0,
            .serverMemory: Double(ProcessMemory.bytes(of: getpid())),
            .storeUp: isUp ? 1 : 0,
            .storeWritable: fault == nil ? 1 : 0,
        ])
        page.add(own + MetricValues(of: host) + (workers?.metrics ?? MetricValues()))
        page.declare(.storeFault)
        for cause in StoreFault.allCases {
            page.sample(.storeFault, labels: [("cause", cause.rawValue)], cause == fault ? 1 : 0)
        }
        if isUp, let queue = await grades.value() { page.add(queue) }
        requests.write(to: &page)
        return page
    }
}
