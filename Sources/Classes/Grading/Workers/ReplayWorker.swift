import Foundation
import LabEngine
package import LabLibrary
package import Storage

/// The side of a worker process: it gets a line for each file, and answers with a line.
package struct WorkerService {
    private let editions: GradingEditions
    private let reader = SubmittedFileReader()

    /// A result, with the fields that its own JSON leaves out.
    struct Reply: Codable {
        var file: VerifiedFile
        var isUnreadable: Bool
        var isStray: Bool

        var result: VerifiedFile {
            var result = file
            result.isUnreadable = isUnreadable
            result.isStray = isStray
            return result
        }
    }

    package init(_ editions: GradingEditions) {
        self.editions = editions
    }

    /// Applies `ResourceLimits` to this process.
    package func reply(to request: String) throws(GradingError) -> String {
        ResourceLimits.applyForNextFile()
        return try GradingError.wrapping {
            let result = VerifiedFile(try JSONLine.decode(SubmittedFile.self, from: request), reader, editions)
            return try JSONLine.encode(Reply(file: result, isUnreadable: result.isUnreadable, isStray: result.isStray))
        }
    }
}

/// Starts a process that runs a `WorkerService` on its standard input and output.
package struct WorkerCommand: Sendable {
    let executable: String
    let isBackground: Bool
    private let labArguments: [String]
    private var uploads: (classID: Int64?, store: StoreLocation)?

    /// - Parameters:
    ///   - executable: The `shardlab` program.
    ///   - labs: The folder of `verify --labs`.
    ///   - library: The worker uses the same local labs and installed packs.
    ///   - isBackground: Whether to use half of the cores, at the lowest priority, as a server does.
    package init(
        executable: String = "/proc/self/exe", labs: String? = nil, library: LabSearchPath = .bundled,
        isBackground: Bool = false
    ) {
        (self.executable, self.isBackground) = (executable, isBackground)
        let options: [String?] = [
            labs.map { "--labs=\($0)" }, library.labsOption.map { "--own-labs=\($0)" },
            library.packStores.first.map { "--data-dir=\($0.dataFolder.path)" },
        ]
        labArguments = ["verify", "--in-process"] + options.compactMap(\.self) + ["-"]
    }

    var arguments: [String] {
        guard let (classID, store) = uploads else { return labArguments }
        return labArguments + ["--uploads-in=\(store.childArgument)"] + (classID.map { ["--uploads-of=\($0)"] } ?? [])
    }

    var environment: [String: String] { uploads?.store.childEnvironment ?? [:] }

    /// The worker also grades against the packs that were uploaded to one class of a store, or to any.
    package func includingPacks(of classID: Int64?, in store: StoreLocation) -> WorkerCommand {
        var command = self
        command.uploads = (classID, store)
        return command
    }
}
