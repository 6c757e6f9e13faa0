import BSON
import DataFiles
import Foundation
import LabEngine
import LabSandbox
import QueryLanguage
import ShardCluster

/// A free sandbox with an export spread by a key. Its name encodes all of this, so nothing else has to be stored.
package struct ShardedSample: Sendable {
    private let upload: String
    private let options: String
    private let key: String
    private let queries: [String]

    private static let prefix: String = "data-"
    /// The name is part of an index key in the store.
    private static let maxNameBytes: Int = 1_800
    private static let shards: Int = 4
    private static let maxChunks: Int = 12

    /// Queries that do not fit into the name are left out.
    package static func startingPoint(upload: String, options: String, key: String, queries: [String]) -> StartingPoint?
    {
        (0...queries.count).reversed().lazy.compactMap { count in
            let parts = [upload, options, key] + queries.prefix(count)
            return StartingPoint.named(prefix + Data(parts.joined(separator: "\0").utf8).base64EncodedString())
        }.first
    }

    init?(name: String) {
        guard name.hasPrefix(Self.prefix), name.utf8.count <= Self.maxNameBytes,
            let data = Data(base64Encoded: String(name.dropFirst(Self.prefix.count)))
        else { return nil }
        let parts = data.split(separator: 0, omittingEmptySubsequences: false).map {
            String(decoding: $0, as: UTF8.self)
        }
        guard parts.count >= 3 else { return nil }
        upload = parts[0]
        options = parts[1]
        key = parts[2]
        queries = Array(parts[3...])
    }

    func edition(on host: LabHost) throws(HostingError) -> LabEdition {
        let file: DataFile
        let report: KeyReport
        do { file = try UploadedSample.file(upload, options: options, on: host) } catch {
            throw .notFound(error.message + ".")
        }
        do { report = try KeyQuestion(keys: [key], queries: queries).answer(on: file).keys[0] } catch {
            throw .notFound(error.message)
        }
        if let reason = report.refused { throw .notFound(reason) }
        let filters = report.queries.map { BSONValue.document($0.example).shellLiteral }
        let finds = (filters.isEmpty ? [""] : filters).map {
            "db.getCollection(\"\(file.collection)\").find(\($0))"
        }
        let text = """
            `\(file.namespace)` is sharded by your key. Run a query, and see which shards the router asks.

            ```shell
            \(finds.joined(separator: "\n"))
            ```

            After a query, the **Scene** menu also shows its indexes.
            """
        let point = StartingPoint(
            name: StartingPoint.shards.name, title: "Your shard key", sandbox: "{ shards: \(Self.shards) }",
            setup: Self.setup(of: file.namespace, report), text: text)
        return try point.edition(loading: file)
    }

    /// A sample is too small for the balancer, so its chunks are placed before it is loaded.
    private static func setup(of namespace: String, _ report: KeyReport) -> String {
        let sharding = "sh.shardCollection(\"\(namespace)\", \(report.text))"
        guard !report.pattern.fields[0].hashed else { return sharding }
        let available = report.bounds.count - 1
        let count = min(available, maxChunks)
        let bounds = (0...count).map { BSONValue.document(report.bounds[$0 * available / count].document).shellLiteral }
        let moves = (0..<count).filter { $0 % shards > 0 }.map {
            "sh.moveRange(\"\(namespace)\", \"shard-0\($0 % shards + 1)\", \(bounds[$0]), \(bounds[$0 + 1]))"
        }
        return ([sharding] + moves).joined(separator: "\n")
    }
}
