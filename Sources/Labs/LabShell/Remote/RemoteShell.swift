import BSON
import ShellSyntax
import SimKernel

/// A shell on a real cluster. It is a class because a copy would reuse transaction numbers, and nothing can be undone.
package final class RemoteShell {
    package let cluster: any RemoteCluster
    private var shell: Shell

    /// A step limit would abort a long script halfway; Control-C stops infinite loops.
    private static let limits = ShellLimits(
        steps: 1 << 50, outputBytes: ShellLimits.command.outputBytes, objects: ShellLimits.command.objects)
    private static let completionTimeout: Micros = .seconds(2 as Int64)

    package init(_ cluster: any RemoteCluster) {
        self.cluster = cluster
        let address = Address(remote: cluster.address)
        shell = Shell(database: address.database)
        shell.state.random.generator = Generator(seed: UInt64.random(in: .min ... .max))
        shell.state.random.objectIDCounter = UInt32.random(in: .min ... .max)
        shell.state.client.settings[Connection().identity] = address.options
    }

    package var database: String { shell.database }

    package var exits: ExitRequests { shell.exits }

    /// The node that `db` is connected to; nil for the first connection.
    package var node: String? { shell.state.client.connection.node }

    package var variableNames: [String] { shell.variableNames }

    /// Evaluates an input exactly once. Changes made before an error or a `StopRequest` are not rolled back.
    ///
    /// - Parameter show: receives each output at once; without it the result has them.
    package func run(_ source: String, show: ((Output) -> Void)? = nil) -> ShellResult {
        var result = evaluate(source, show: show)
        result.error = result.error.map { shell.refusingCommandLine(source, after: $0, isRemote: true) }
        return result
    }

    private func evaluate(_ source: String, show: ((Output) -> Void)?) -> ShellResult {
        switch Parser.parse(source) {
        case .failure(let diagnostic): return ShellResult(error: ShellError(diagnostic))
        case .success(let program):
            return shell.evaluate(in: .remote(cluster), start: nil, limits: Self.limits) {
                (machine) throws(Interruption) in
                machine.show = show
                return try machine.runAndPrint(program.statements)
            }
        }
    }

    /// See `Shell.complete`. It evaluates nothing, and gives up quickly if the cluster does not answer.
    package func complete(_ line: String) -> [String] {
        shell.complete(line) { command in
            cluster.run(command, database: database, on: node, timeout: Self.completionTimeout)
        }
    }
}

extension Machine {
    /// Connects to a real server. The name of a shard stands for its replica set.
    mutating func connect(
        to text: String, on cluster: any RemoteCluster, at span: SourceSpan
    ) throws(Interruption) -> (connection: Connection, database: String) {
        let uri: String = Self.connectionString(for: text, on: cluster)
        let address = Address(remote: uri)
        switch cluster.open(uri) {
        case .failure(let error): throw .error(ShellError("MongoParseError", error.message, at: span))
        case .success(let node):
            let link: Connection = numbered(Connection(node: node, options: address.options))
            try ping(link, at: span)
            return (link, address.database)
        }
    }

    private static func connectionString(for text: String, on cluster: any RemoteCluster) -> String {
        if text.contains("://") { return text }
        let isName: Bool = !text.contains { ":/".contains($0) }
        let shard = isName ? (try? RemoteCatalog(cluster).shardList())?.first { $0.name == text } : nil
        let plain: String = shard?.host ?? text
        let address = Address(remote: plain)
        guard let set = address.replicaSet, plain.hasPrefix(set + "/") else { return "mongodb://" + plain }
        let options: String = plain.firstIndex(of: "?").map { "&" + plain[$0...].dropFirst() } ?? ""
        return "mongodb://\(address.hosts.joined(separator: ","))/\(address.database)?replicaSet=\(set)\(options)"
    }
}
