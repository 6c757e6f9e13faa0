import Foundation
package import LabLibrary
package import Storage
package import SystemIO

/// An invocation of `shardlab worker`, the hidden command with which this program starts itself.
package struct WorkerCommand: Sendable {
    package enum Role: String, Sendable {
        /// Handles lab requests on a class server.
        case classes
        /// Handles lab requests on a single-user server, and may add that user to the store.
        case singleUser = "single-user"
        case replay, regrade, queue, unpack
        case packCheck = "pack-check"

        package var isService: Bool { self == .classes || self == .singleUser }
    }

    /// This path leads to the running version even after an upgrade, so a worker always understands its parent.
    var executable = "/proc/self/exe"
    var arguments: [String]
    let isBackground: Bool
    private var role: Role
    private var environment: [String: String] = [:]

    /// - Parameters:
    ///   - labs: The folder of `verify --labs`, which excludes all other labs.
    ///   - library: The worker uses the same local labs and installed packs.
    ///   - isBackground: Whether the worker has the lowest priority. Replays then use only half of the cores.
    ///   - memoryBytes: The budget of a worker that handles requests.
    package init(
        _ role: Role = .replay, labs: String? = nil, library: LabSearchPath = .bundled, isBackground: Bool = false,
        memoryBytes: Int? = nil
    ) {
        self.role = role
        self.isBackground = isBackground
        let options: [String?] = [
            labs.map { "--only-labs=\($0)" }, library.labsOption.map { "--labs=\($0)" },
            library.packStores.first.map { "--data-dir=\($0.dataFolder.path)" },
            memoryBytes.map { "--memory-bytes=\($0)" }, isBackground ? "--background" : nil,
        ]
        arguments = ["worker", role.rawValue] + options.compactMap(\.self)
    }

    /// The worker opens this store, and knows the packs that were uploaded to one of its classes, or to any.
    package func includingPacks(of classID: ClassID?, in store: StoreLocation) -> WorkerCommand {
        var command = self
        command.arguments += ["--store=\(store.childArgument)"] + (classID.map { ["--class=\($0)"] } ?? [])
        command.environment = store.childEnvironment
        return command
    }

    func with(role: Role) -> WorkerCommand {
        var command = self
        (command.role, command.arguments[1]) = (role, role.rawValue)
        return command
    }

    package func start() throws -> ChildProcess {
        try ChildProcess(
            role.isService ? .service : .task, executable: executable, arguments: arguments, environment: environment)
    }
}
