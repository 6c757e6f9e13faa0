import BSON
import LabEngine
import LabSandbox
import Wording

extension StartingPoint {
    /// A longer wait under load could exceed the work limit of one input.
    private static let maxWaitMinutes: Int = 24 * 60

    /// The start of a rehearsal, with the commands that play it and that change its key.
    init(_ plan: RehearsalPlan, balancingMinutes: Int) {
        let namespace = "\"\(plan.file.namespace)\""
        let collection = "db.getCollection(\"\(plan.file.collection)\")"
        let indexes = plan.indexes.map {
            "\(collection).createIndex(\($0.key.orderedLiteral)\($0.isUnique ? ", { unique: true }" : ""))"
        }
        let waits = stride(from: 0, to: balancingMinutes, by: Self.maxWaitMinutes).map {
            "wait(\"\(min(balancingMinutes - $0, Self.maxWaitMinutes))m\")"
        }
        let load = plan.load.map { ["load.start(\(BSONValue.document($0).shellLiteral))"] } ?? []
        let refined = plan.key.setting("_id", 1).orderedLiteral
        let refining = """
            To split jumbo chunks, refine the key with another field, and let time pass again.

            ```shell
            \(collection).createIndex(\(refined))
            db.adminCommand({ refineCollectionShardKey: \(namespace), key: \(refined) })
            wait("6h")
            ```
            """
        // A longer key would not be a prefix of a unique index.
        let canRefine = !plan.key.contains("_id") && !plan.indexes.contains(where: \.isUnique)
        let text = """
            ```shell setup
            \((load + ["sh.shardCollection(\(namespace), \(plan.key.orderedLiteral))"]).joined(separator: "\n"))
            ```

            `\(plan.file.namespace)` stands for \(Figure.bytes(plan.sizeBytes)), and has just been sharded by your key. \
            Let the balancer spread it.

            ```shell
            \(waits.joined(separator: "\n"))
            \(collection).getShardDistribution()
            ```

            \(canRefine ? refining : "Then try another key with `sh.reshardCollection`.")
            """
        self.init(
            name: Self.shards.name, title: "Your migration",
            sandbox: "{ shards: \(plan.shards), tier: \(RehearsalPlan.tier), copySpeed: \(plan.copySpeed) }",
            setup: indexes.joined(separator: "\n"), text: text)
    }
}
