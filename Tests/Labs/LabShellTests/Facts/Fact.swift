import LabSandbox
import Testing

/// An expected behaviour of the server, mongosh or the platform: a shell input and its output.
struct Fact: Sendable, CustomTestStringConvertible {
    let name: String
    /// Setup lines, each run as a separate input. The fact does not hold without them.
    let after: [String]
    let run: String
    let prints: String
    /// The initial number of shards; 0 if `atlas` creates the cluster.
    let shards: Int
    /// Whether the output depends on the setup lines.
    let needsIt: Bool

    init(
        _ name: String, shards: Int = 2, after: [String] = [], needsIt: Bool = true, _ run: String, _ prints: String
    ) {
        self.name = name
        self.after = after
        self.run = run
        self.prints = prints
        self.shards = shards
        self.needsIt = needsIt && !after.isEmpty
    }

    private static let withoutCluster = Sandbox(SandboxConfiguration(shards: 0), seed: 7)

    var testDescription: String { name }

    /// The output in a new shell, with or without the setup lines.
    func printed(prepared: Bool) -> String {
        var bench = Bench()
        if shards == 0 { bench.sandbox = Self.withoutCluster }
        if prepared { for input in after { _ = bench.run(input) } }
        return bench.run(run)
    }
}
