import ShardCluster
import SimKernel

/// A queueing model of a member's machine: cores and a disk, each with a FIFO queue.
///
/// Docs/reference/Models.md lists the figures.
struct MemberStation: Sendable, Hashable {
    let node: NodeID
    private(set) var cores: Int
    private var processor: ServerQueue
    private var disk = ServerQueue(servers: 1)
    /// The number of operations in progress.
    private(set) var active = 0

    init(node: NodeID, cores: Int) {
        self.node = node
        self.cores = max(1, cores)
        processor = ServerQueue(servers: self.cores)
    }

    /// Queues an operation for a core, and returns when it will finish there.
    mutating func compute(_ work: Double, contention: Double, at now: Micros) -> Micros {
        active += 1
        let crowd = 1 + contention * Double(max(0, active - cores))
        return processor.accept(at: now, service: .seconds(work * crowd))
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
