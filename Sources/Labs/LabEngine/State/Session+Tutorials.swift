package import DataFiles
package import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import ShardStorage

/// What converting a tutorial needs besides inputs. Nothing here is recorded in the journal.
extension Session {
    package mutating func load(_ entry: DataEntry) throws(DataProblem) {
        guard let content = entry.file.content else { throw entry.file.readProblem }
        try state.sandbox.load(content.dataSet(entry.options).get(), into: entry.into, sizeBytes: entry.sizeBytes)
    }

    /// Whether a process that was started on a host has joined a replica set.
    package var hasStartedSet: Bool { state.sandbox.cluster.servers.processes.contains { $0.place != nil } }

    /// The databases that have a collection or a view with this name.
    package func databases(with collection: String) -> [String] {
        let cluster = state.sandbox.cluster
        return (cluster.shards.flatMap(\.collections.names) + cluster.catalog.views.names)
            .filter { $0.collection == collection }.map(\.database)
    }

    /// The command line that opens a shell on the server which `rs.initiate` or a method of `sh` is meant for.
    package func connection(neededBy code: String) -> String? {
        let servers = state.sandbox.cluster.servers
        let running = servers.processes.filter { $0.state != .stopped }
        var candidates: [ServerProcess] = []
        if code.contains("rs.initiate(") {
            let waiting = running.filter { $0.line.replicaSet != nil && $0.place == nil }
            let words = code.split { "\"'".contains($0) }.map(String.init)
            candidates = waiting.filter { words.contains($0.line.replicaSet ?? "") } + waiting
        } else if code.hasPrefix("sh.") {
            candidates = running.filter { $0.line.program == .mongos }
        }
        guard let process = candidates.first else { return nil }
        let mongosh = "mongosh --port \(process.line.port)"
        if process.host == ServerRegistry.localhost { return mongosh }
        return (state.sandbox.configuration.hosts.contains(process.host) ? "ssh -t" : "docker exec -it")
            + " \(process.host) \(mongosh)"
    }
}
