import BSON
import LabSandbox
import QueryLanguage
import ShardCluster
import Testing

@testable import LabShell

/// mongod and mongos read their options from a YAML file, and reject invalid ones with MongoDB's messages.
@Suite struct ConfigurationFileTests {
    private var sandbox = Sandbox(SandboxConfiguration(shards: 0, hosts: ["a-1"]), seed: 1)

    init() { sandbox.configurationParser = ConfigurationYAML.settings }

    private mutating func start(_ line: String) throws -> BSONValue {
        try sandbox.call("servers.start", ["a-1", .string(line)])
    }

    private mutating func refusal(_ line: String) -> String? {
        #expect(throws: CommandError.self) { try start(line) }?.message
    }

    private mutating func write(_ text: String) throws {
        _ = try sandbox.call("servers.write", [["a-1"], "/etc/mongod.conf", .string(text)])
    }

    @Test(arguments: ["-f", "--config"]) mutating func startsWithTheFilesOptions(_ option: String) throws {
        try write(
            """
            # A member of a shard.
            net:
              port: 27018   # not the default
              bindIpAll: true
            replication:
              replSetName: "rsA"
            sharding:
              clusterRole: shardsvr
            """)
        let reply = try start("mongod \(option) /etc/mongod.conf")
        #expect(reply.document?["process"] == "a-1:27018")
        let listed = try sandbox.call("servers.list", []).array?.first?.document
        #expect(listed?["set"] == "rsA")
    }

    /// An option of the command line has priority over the file.
    @Test mutating func theCommandLineWins() throws {
        try write("net:\n  port: 27018\n")
        let reply = try start("mongod -f /etc/mongod.conf --port 27020")
        #expect(reply.document?["process"] == "a-1:27020")
    }

    @Test(arguments: [
        ("foo: 1", "Unrecognized option: foo"), ("net:\n  foo: 1", "Unrecognized option: net.foo"),
        ("net:\n  port: abc", "Error parsing option \"net.port\" as int: Did not consume whole string."),
        ("net:\n  port: 1\n  port: 2", "Error parsing YAML config: duplicate key: net.port"),
        (
            "processManagement:\n  fork: 3",
            "Expected boolean switch but found string: 3 for option: processManagement.fork"
        ),
        ("sharding:\n  configDB: a/b", "Unrecognized option: sharding.configDB"),
    ]) mutating func refusesFilesAsTheProgramDoes(_ text: String, _ expected: String) throws {
        try write(text)
        #expect(
            refusal("mongod -f /etc/mongod.conf")
                == expected + "\ntry 'mongod --help' for more information")
    }

    @Test mutating func refusesAMissingFile() {
        #expect(
            refusal("mongod -f /none.conf")
                == "Error opening config file '/none.conf': No such file or directory\n"
                + "try 'mongod --help' for more information")
    }

    @Test func hostsMayBeAddresses() throws {
        let hosts: BSONDocument = ["hosts": ["10.0.0.5", "db-1.example.net"]]
        #expect(try SandboxConfiguration(parameters: hosts).hosts == ["10.0.0.5", "db-1.example.net"])
        for name in ["10.0.0.256", "1.2.3", "127.0.0.1", "a..b", "A"] {
            #expect(throws: SandboxProblem.self) { try SandboxConfiguration(parameters: ["hosts": [.string(name)]]) }
        }
    }
}
