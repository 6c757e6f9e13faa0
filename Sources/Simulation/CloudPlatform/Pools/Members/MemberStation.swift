import ShardCluster
import SimKernel

/// A queueing model of a member's machine: cores and a disk, each with a FIFO queue.
///
/// Docs/reference/Models.md lists the figures.
struct MemberStation: Sendable, Hashable {
    /// The work that the cores had done at some time.
    private struct Reading: Sendable, Hashable {
        var time: Micros = 0
        var done: Micros = 0
    }

    private static let readingInterval: Micros = .seconds(1 as Int64)

    let node: NodeID
    private(set) var cores: Int
    private var processor: ServerQueue
    private var disk = ServerQueue(servers: 1)
    /// The number of operations in progress.
    private(set) var active = 0
    /// Only scenes use these.
    private var earlier = Reading()
    private var latest = Reading()

    init(node: NodeID, cores: Int) {
        self.node = node
        self.cores = max(1, cores)
        processor = ServerQueue(servers: self.cores)
    }

    /// Queues an operation for a core, and returns when it will finish there.
    mutating func compute(_ work: Double, contention: Double, at now: Micros) -> Micros {
        if now - latest.time >= Self.readingInterval {
            earlier = latest
            latest = Reading(time: now, done: processor.done(by: now))
        }
        active += 1
        let crowd = 1 + contention * Double(max(0, active - cores))
        return processor.accept(at: now, service: .seconds(work * crowd))
    }

    /// The share of the last second or two in which the cores worked.
    func utilisation(at now: Micros) -> Double {
        let start = now - earlier.time > 3 * Self.readingInterval ? latest : earlier
        let share = Double(processor.done(by: now) - start.done) / Double(max(now - start.time, 1)) / Double(cores)
        return min(max(share, 0), 1)
    }

    /// How long an operation that arrives now waits for a core.
    func backlog(at now: Micros) -> Micros { processor.backlog(at: now) }

    mutating func read(_ work: Double, at now: Micros) -> Micros {
        disk.accept(at: now, service: .seconds(work))
    }

    mutating func leave() { active -= 1 }

    /// Models a replacement machine. Work that is already queued finishes on the old one.
    mutating func resize(cores: Int) {
        guard cores != self.cores else { return }
        self.cores = max(1, cores)
        processor = ServerQueue(servers: self.cores)
    }

    func hash(into trace: inout TraceHash) {
        processor.hash(into: &trace)
        disk.hash(into: &trace)
        trace.combine(Int64(active))
    }
}

extension ServiceModel {
    /// The default processor time of a single-document operation.
    static func operationSeconds(isWrite: Bool) -> Double { (isWrite ? 1 : readCost) / insertsPerSecondPerVCPU }
}
