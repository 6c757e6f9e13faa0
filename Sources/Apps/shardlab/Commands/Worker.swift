import ArgumentParser
import Classroom
import Foundation
import Grading
import LabHosting
import LabLibrary
import LabServer
import LabSites
import Storage
import SystemIO

extension WorkerCommand.Role: ExpressibleByArgument {}

/// The processes that other commands start. It is not in the list of commands; `WorkerCommand` writes its arguments.
struct Worker: ParsableCommand {
    @Argument var role: WorkerCommand.Role
    @Option var labs: String?
    @Option var onlyLabs: String?
    @Option var dataDir: String?
    @Option var store: String?
    @Option(name: .customLong("class")) var classID: Int64?
    @Option var memoryBytes: Int?
    @Flag var background = false

    func run() throws {
        prepareProcess()
        do {
            // The server passes its log settings in the environment.
            if role.isService { try OperationOptions.parse([]).startLog() }
            try work()
        } catch let error as any UserError {
            ServerLog.error("A worker cannot start. \(error.message)")
            throw ExitStatus.usageError
        }
    }

    private func work() throws {
        let library = try LabSearchPath(labs: onlyLabs ?? labs, dataPath: dataDir)
        let store = try store.map { try StoreArgument.location($0, option: "--store") }.map {
            try role == .replay ? DataStore(reading: $0) : DataStore(existing: $0)
        }
        switch role {
        case .classes, .singleUser:
            guard let store, let memoryBytes else { throw PlainError("--store and --memory-bytes are required.") }
            let labs = LabProvider(library, store: store, reloading: role == .singleUser ? .automatic : .byStaff)
            if role == .singleUser { DispatchQueue.global(qos: .utility).async { labs.parseOwnLabs() } }
            SiteWorker(labs: labs, addsLearners: role == .singleUser, memory: MemoryBudget(bytes: memoryBytes)).run()
        case .replay, .regrade:
            let all =
                try store.map { try ClassStore($0).library(library, withPacksOf: classID.map(ClassID.init(number:))) }
                ?? library
            let editions = try GradingEditions(folder: onlyLabs, library: all)
            if role == .replay { return try ReplayWorker.run(editions: editions) }
            guard let store else { throw PlainError("--store is required.") }
            try RegradeWorker.run(editions: editions, store: store)
        case .queue, .unpack:
            guard let store else { throw PlainError("--store is required.") }
            let classes = ClassStore(store)
            if role == .unpack { return try UnpackWorker.run(classes: classes) }
            let all = try classes.library(library, withPacksOf: classID.map(ClassID.init(number:)))
            try QueueWorker(classes: classes, editions: GradingEditions(folder: onlyLabs, library: all)).run()
        case .packCheck:
            try PackCheckWorker.run(library: library)
        }
    }

    /// Must run before a file is opened or a thread is started.
    private func prepareProcess() {
        // The server's connections stay open as long as any process has them.
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? []
        for descriptor in names.compactMap({ Int32($0) })
        where descriptor > STDERR_FILENO && fcntl(descriptor, F_GETFD) == 0 {
            close(descriptor)
        }
        // Writing a core dump of gigabytes would delay the other learners' requests.
        var noCore = rlimit(rlim_cur: 0, rlim_max: 0)
        setrlimit(__rlimit_resource_t(RLIMIT_CORE.rawValue), &noCore)
        if background { setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 19) }
        // If the machine runs out of memory, the kernel kills background work first and the server last.
        try? (background ? "1000" : "500").write(toFile: "/proc/self/oom_score_adj", atomically: false, encoding: .utf8)
        try? "shardlab-worker".write(toFile: "/proc/self/comm", atomically: false, encoding: .utf8)
    }
}
