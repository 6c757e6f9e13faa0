import BSON
import CloudPlatform
import LabSandbox
import QueryLanguage
import ShellSyntax
import SimKernel

/// The target of an input. Both kinds run commands and have a clock; everything else needs the `simulation`.
enum World {
    case sandbox(SandboxPointer)
    case remote(any RemoteCluster)

    /// The memory limit for the shell's values when connected to a real cluster.
    private static let remoteMemoryBytes: Int64 = 1 << 30

    var simulation: SandboxPointer? { if case .sandbox(let sandbox) = self { sandbox } else { nil } }

    var remote: (any RemoteCluster)? { if case .remote(let cluster) = self { cluster } else { nil } }

    /// A monotonic clock.
    var now: Micros {
        switch self {
        case .sandbox(let sandbox): sandbox.now
        case .remote(let cluster): cluster.now
        }
    }

    /// Milliseconds since 1970.
    var date: Int64 {
        switch self {
        case .sandbox(let sandbox): sandbox.date
        case .remote(let cluster): cluster.date
        }
    }

    var memoryForShell: Int64 { simulation?.memoryForShell ?? Self.remoteMemoryBytes }

    func run(_ command: BSONDocument, database: String, on node: String?) -> BSONDocument {
        switch self {
        case .sandbox(let sandbox): sandbox.run(command, database: database, on: node)
        case .remote(let cluster): cluster.run(command, database: database, on: node, timeout: nil)
        }
    }

    func logIn(_ user: String, password: String, database: String, on node: String?) -> BSONDocument {
        switch self {
        case .sandbox(let sandbox): sandbox.logIn(user, password: password, database: database, on: node)
        case .remote(let cluster): cluster.logIn(user, password: password, database: database, on: node)
        }
    }

    func wait(_ span: Micros, sampler: WaitSampler? = nil, eachSecond: ((borrowing Sandbox) -> Bool)?)
        throws(CommandError)
    {
        switch self {
        case .sandbox(let sandbox): try sandbox.wait(span, sampler: sampler, eachSecond: eachSecond)
        case .remote(let cluster): cluster.wait(span)
        }
    }
}

extension Machine {
    /// The sandbox, for a function that needs the simulation. Throws on a real cluster.
    func simulation(for name: String, at span: SourceSpan?) throws(Interruption) -> SandboxPointer {
        guard let simulation = world.simulation else {
            throw .error(
                ShellError(
                    "", "\(name) is not available on a real cluster.", at: span,
                    remedy: "It needs the simulation: run shardlab shell without --uri."))
        }
        return simulation
    }

    /// 64 bits for an id: seeded in a sandbox, so that a replay gets the same ids, and otherwise from the system.
    mutating func randomWord() -> UInt64 {
        world.simulation == nil ? UInt64.random(in: .min ... .max) : state.random.generator.next()
    }
}
