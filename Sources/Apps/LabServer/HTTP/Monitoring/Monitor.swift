import Classroom
import Foundation
import LabEngine
import LabHosting
import Logging
import Storage
import Synchronization

/// What a server knows about its own state, for load balancers and for Prometheus.
package final class Monitor: Sendable {
    let requests = RequestMetrics()
    /// Whether the server was told to stop, and is waiting for its load balancer to notice.
    let isDraining = Atomic(false)

    private let host: LabHost
    private let workers: WorkerPool?
    private let startTime = Date()
    private let store: Probe<Result<Void, ProgressError>>
    private let grades: Probe<MetricValues>
    private let wasStoreUp = Atomic(true)

    init(host: LabHost, workers: WorkerPool?) {
        (self.host, self.workers) = (host, workers)
        store = Probe(lifetime: .milliseconds(500)) { [store = host.store] in
            Result { () throws(ProgressError) in _ = try store.serverAddress() }
        }
        grades = Probe(lifetime: .seconds(1)) { [classes = ClassStore(host.store)] in
            (try? classes.passbackMetrics(now: WallTime.now())).map { MetricValues(of: $0) }
        }
    }

    /// Why the server should get no requests; nil if it is ready.
    func notReadyReason() async -> String? {
        if isDraining.load(ordering: .relaxed) { return "draining" }
        guard await isStoreUp() else { return "the database is not responding" }
        workers?.replaceEndedWorkers()
        return workers?.isWorking == false ? "no worker is running" : nil
    }

    func metrics() async -> Exposition {
        var page = Exposition()
        page.declare(.build)
        page.sample(.build, labels: [("version", Release.version)], 1)
        let isUp: Bool = await isStoreUp()
        let own = MetricValues(values: [
            .startTime: startTime.timeIntervalSince1970.rounded(.down),
            .draining: isDraining.load(ordering: .relaxed) ? 1 : 0,
            .serverMemory: Double(ProcessMemory.bytes(of: getpid())),
            .storeUp: isUp ? 1 : 0,
        ])
        page.add(own + MetricValues(of: host) + (workers?.metrics ?? MetricValues()))
        if isUp, let queue = await grades.value() { page.add(queue) }
        requests.write(to: &page)
        return page
    }

    private func isStoreUp() async -> Bool {
        let cause: String? =
            switch await store.value() {
            case .success?: nil
            case .failure(let error)?: error.description
            case nil: "timeout"
            }
        let isUp: Bool = cause == nil
        if wasStoreUp.exchange(isUp, ordering: .relaxed) != isUp {
            Logger.server.warning(
                isUp ? "The database is responding again." : "The database is not responding.",
                metadata: cause.map { ["cause": .string($0)] })
        }
        return isUp
    }
}
