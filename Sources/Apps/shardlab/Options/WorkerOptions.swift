import ArgumentParser
import Grading
import LabHosting
import LabLibrary
import LabServer
import Storage

/// The options of `serve` for its worker processes.
struct WorkerOptions: ParsableArguments {
    private static let memoryRange = 256...(1 << 30)
    private static let countRange = 1...64

    @Option(
        name: .customLong("memory"),
        help: ArgumentHelp("The memory that the server may use. (default: all available)", valueName: "MiB"))
    var memoryMiB: Int?

    @Option(
        name: .customLong("workers"),
        help: ArgumentHelp(
            "The number of processes that run labs. (default: one per core, at most 8)", valueName: "count"))
    var count: Int?

    func validate() throws {
        if let memoryMiB, !Self.memoryRange.contains(memoryMiB) {
            throw ValidationError("--memory must be a number of MiB, at least \(Self.memoryRange.lowerBound).")
        }
        if let count, !Self.countRange.contains(count) {
            throw ValidationError("--workers must be between 1 and \(Self.countRange.upperBound).")
        }
    }

    private var plan: WorkerPlan {
        WorkerPlan(count: count, memoryBytes: min(memoryMiB.map { $0 << 20 } ?? .max, MachineMemory.bytes))
    }

    func startWorkers(library: LabSearchPath, store: StoreLocation, isSingleUser: Bool) -> WorkerPool {
        let plan = plan
        let command = WorkerCommand(
            isSingleUser ? .singleUser : .classes, library: library, memoryBytes: plan.workerBudget.bytes)
        return WorkerPool(plan, command: command.includingPacks(of: nil, in: store))
    }
}
