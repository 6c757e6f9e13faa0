package import DatabaseModel
package import ElasticModel
import PlatformCore
package import ShardCluster
package import SimKernel
package import TrafficModel

/// The world around the cluster in virtual time: hosts, Atlas, loads, measurements, files, charts and scripts.
///
/// It is a value type, so a copy is a snapshot. It acts on the `inout` cluster that it is given, through commands and
/// bulk inserts, and replaces that cluster when Atlas creates one.
package struct Platform: Sendable {
    package let configuration: PlatformConfiguration
    package internal(set) var now: Micros = 0 {
        didSet {
            databases.now = now
            elastic.now = now
        }
    }
    /// Digest of every event, batch and change.
    package internal(set) var trace = TraceHash()
    /// False before Atlas has created the cluster and after it was deleted: nothing answers then.
    package internal(set) var hasCluster: Bool
    package internal(set) var rules = SimulationRules()

    var queue = EventQueue<PlatformEvent>()
    var generator: Generator
    var ec2: EC2
    var atlas: Atlas
    var files = FileStore()
    var hardware: Hardware
    var loads = LoadRegistry()
    /// How often the rates and latencies of queries are updated. A longer step is faster, but misses short peaks.
    package var queryStep: Micros = .seconds(1)
    var metrics = MetricStore()
    package var databases = DatabaseRegistry()
    var alerts = AlertRegistry()
    var charts = ChartRegistry()
    var scripts: [ProofScript] = []
    var inserters: [Inserter] = []
    var regions = RegionRegistry()
    package var pools = PoolRegistry()
    var rentals = RentalLedger()
    var notebook = Notebook()
    package var elastic: ElasticStore
    package var traffic: TrafficWorld
    var sampledTraffic = SampledTraffic()
    var notices = NoticeLog()
    var writeOutages: [WriteOutage] = []

    package init(_ configuration: PlatformConfiguration, generator: Generator, at start: Micros = 0) {
        self.configuration = configuration
        now = start
        self.generator = generator
        hasCluster = configuration.hasCluster
        traffic = TrafficWorld(generator: Generator(seed: Self.seed(of: self.generator, for: 0x7_2A_FF_1C)))
        elastic = ElasticStore(generator: Generator(seed: Self.seed(of: self.generator, for: 0x60_55_1B)), at: start)
        ec2 = EC2(generator: self.generator.split())
        atlas = Atlas(generator: self.generator.split())
        hardware = Hardware(standard: Volume(tier: configuration.tier, model: rules.tierModel))
        databases.now = start
        if configuration.models.hasPrometheus { traffic.startRecording() }
        files.provide(
            ProofSource.fileName, configuration.models.loadTestVersion == 1 ? ProofSource.text : ProofSource.secondText)
        files.provide(InserterSource.fileName, InserterSource.text)
        queue.schedule(.sample, at: start + MetricStore.interval)
    }

    package var nextEventTime: Micros? {
        guard let requests = nextTrafficTime else { return queue.nextTime }
        return queue.nextTime.map { min($0, requests) } ?? requests
    }

    /// Handles all events up to `time` in order, then sets the clock to `time`.
    package mutating func advance(to time: Micros, cluster: inout Cluster) {
        while let next = queue.nextTime, next <= time, let (due, event) = queue.pop() {
            now = max(now, due)
            cluster.advance(to: now)
            advanceTraffic(to: now)
            trace.combine(now)
            trace.combine(event.traceWord)
            handle(event, cluster: &cluster)
            observeChanges(&cluster)
        }
        now = max(now, time)
        advanceTraffic(to: now)
        observeChanges(&cluster)
    }

    /// A seed for a separate generator, derived without advancing this one.
    private static func seed(of generator: Generator, for part: UInt64) -> UInt64 {
        var copy = generator
        return copy.next() ^ part
    }

    private mutating func handle(_ event: PlatformEvent, cluster: inout Cluster) {
        switch event {
        case .sample:
            countQueries(&cluster)
            sample(cluster)
            abortReshardingWithoutSpace(&cluster)
            observeRentals(cluster)
            observeTraffic(cluster)
        case .batchDue(let load, let client): sendBatch(load: load, client: client, cluster: &cluster)
        case .batchDone(let load, let client): finishBatch(load: load, client: client, cluster: &cluster)
        case .queryStep: stepQueries(&cluster)
        case .script(let index): runScript(index, cluster: &cluster)
        case .inserter(let index): runInserter(index, cluster: &cluster)
        case .instanceRunning(let index): startInstance(index)
        case .instanceTerminated(let index): ec2.setState(.terminated, ofInstance: index)
        case .clusterCreated: finishCreation(cluster: &cluster)
        case .shardReady: finishShard(cluster: &cluster)
        case .tierReady: watchTier(cluster: &cluster)
        case .databaseTick: withDatabases { $0.tick() }
        case .clusterDeleted: finishDeletion(cluster: &cluster)
        case .regionMessage(let store, let message): deliver(store: store, message: message)
        case .regionComparison(let store): compareLeaders(store: store)
        case .probeDue(let probe, let writes): sendProbe(probe, writes: writes)
        case .requestDue(let probe, let request): sendRequest(request, of: probe, cluster: &cluster)
        case .probeArrival(let probe, let operation): arriveProbe(probe, operation: operation, cluster: &cluster)
        case .probeAnswer(let probe, let operation): answerProbe(probe, operation: operation, cluster: &cluster)
        case .stressTick(let test):
            traffic.tickStress(test)
            collectTraffic()
        case .pool(let event): handle(event, cluster: &cluster)
        case .elastic(let event):
            if let due = elastic.handle(event, generator: &generator, eventCount: notices.total) {
                evaluateScaler(due.index, of: due.target)
            }
            collectElastic()
        }
    }

    /// A digest of the whole state, equal for equal states. Linear in the size of the state, excluding metric series.
    package func stateHash() -> UInt64 {
        var hash = TraceHash()
        hash.combine(now)
        hash.combine(trace.value)
        rentals.hash(into: &hash)
        traffic.combineTrace(into: &hash)
        combineContents(into: &hash)
        return hash.value
    }

    /// Like `stateHash`, but without the clock and the history that led to this state.
    package func contentsHash() -> UInt64 {
        var hash = TraceHash()
        combineContents(into: &hash)
        return hash.value
    }

    private func combineContents(into hash: inout TraceHash) {
        hash.combine(hasCluster ? UInt64(1) : 0)
        hash.combine(UInt64(queue.count))
        ec2.hash(into: &hash)
        atlas.hash(into: &hash)
        files.hash(into: &hash)
        hardware.hash(into: &hash)
        loads.hash(into: &hash)
        databases.hash(into: &hash)
        alerts.hash(into: &hash)
        charts.hash(into: &hash)
        for script in scripts { script.hash(into: &hash) }
        for inserter in inserters { inserter.hash(into: &hash) }
        regions.hash(into: &hash)
        pools.hash(into: &hash)
        elastic.hash(into: &hash)
        traffic.hash(into: &hash)
        traffic.stress.hash(into: &hash)
        elastic.rebalancing.hash(into: &hash)
    }
}
