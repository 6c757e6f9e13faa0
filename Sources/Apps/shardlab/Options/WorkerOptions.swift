import ArgumentParser
import Foundation
import LabHosting
import LabLibrary
import LabServer
import Storage

/// The options of `serve` for its worker processes.
struct WorkerOptions: ParsableArguments {
    enum Role: String, ExpressibleByArgument {
        case singleUser, classes, packCheck
    }

    private static let memoryRange = 256...(1 << 30)
    private static let countRange = 1...64

    @Option(
        name: .customLong("memory"),
        help: ArgumentHelp("The memory that the server may use. (default: all available)", valueName: "MiB"))
    var memoryMiB: Int?

    @Option(
        name: .customLong("workers"),
        help: ArgumentHelp("The number of processes that run labs. (default: one per core)", valueName: "count"))
    var count: Int?

    /// Set in the processes that the server starts.
    @Option(name: .customLong("worker-for"), help: .private)
    var role: Role?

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

    func startWorkers(data: DataFolder, labs: LabsOptions, isSingleUser: Bool) throws -> WorkerPool {
        let store: StoreLocation = try data.location()
        for (name, value) in store.childEnvironment { setenv(name, value, 1) }
        let storeOptions: [String] = store.childEnvironment.isEmpty ? [] : ["--store=\(store.childArgument)"]
        let (plan, role): (WorkerPlan, Role) = (plan, isSingleUser ? .singleUser : .classes)
        let memoryMiB = max(plan.memoryBytes >> 20, Self.memoryRange.lowerBound)
        return WorkerPool(
            plan,
            arguments: [
                "serve", "--worker-for=\(role.rawValue)", "--workers=\(plan.count)", "--memory=\(memoryMiB)",
                "--data-dir=\(data.url.path)",
            ] + storeOptions + labs.arguments)
    }

    /// Returns only if this process is the server itself.
    func runIfWorker(data: DataFolder, labs: LabsOptions) throws {
        guard let role else { return }
        SiteWorker.prepareProcess()
        if role == .packCheck { try PackCheckProcess.run(library: labs.searchPath(data)) }
        let location: StoreLocation = try data.location()
        let store = try Problem.wrapping { () throws(ProgressError) in try ProgressStore(existing: location) }
        let labs = LabProvider(try labs.searchPath(data), store: store)
        SiteWorker(labs: labs, addsLearners: role == .singleUser, memory: plan.workerBudget).run()
    }
}
