import Foundation
package import LabHosting

/// How many workers a server starts, and how they share its memory.
package struct WorkerPlan: Sendable {
    /// A full sandbox needs this much, with the copies that an input makes.
    static let minWorkerBytes = 2 << 30
    static let maxDefaultWorkers = 8

    package let count: Int
    /// The memory limit for the whole server.
    package let memoryBytes: Int

    /// - Parameter count: by default one per core, as far as the memory allows.
    package init(count: Int? = nil, memoryBytes: Int, cores: Int = ProcessInfo.processInfo.activeProcessorCount) {
        let fitting = MemoryBudget(sharing: memoryBytes).bytes / Self.minWorkerBytes
        self.count = count ?? max(min(cores, fitting, Self.maxDefaultWorkers), 1)
        self.memoryBytes = memoryBytes
    }

    /// The limit that each worker enforces itself.
    package var workerBudget: MemoryBudget { MemoryBudget(sharing: memoryBytes, among: count) }

    /// The server kills a worker when all of them together take more.
    var capBytes: Int { memoryBytes / 8 * 7 }
}
