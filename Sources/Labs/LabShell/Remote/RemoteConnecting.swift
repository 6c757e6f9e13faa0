import BSON
import ShellSyntax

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
