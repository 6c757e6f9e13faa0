import BSON
import DataFiles
import Foundation
package import LabEngine
import LabSandbox
import QueryLanguage
import ShardCluster
import Wording

/// A free sandbox with an export spread by a key. Its name encodes all of this, so nothing else has to be stored.
package struct ShardedSample: Sendable {
    private let upload: String
    private let options: String
    private var question: KeyQuestion
    /// How long the balancer took, if the sandbox continues a rehearsal.
    private var rehearsedMinutes: Int?

    private static let prefix: String = "data-"
    /// The name is part of an index key in the store.
    private static let maxNameBytes: Int = 1_800
    private static let shards: Int = 4
    private static let maxChunks: Int = 12
    /// Longer bounds would exceed the size limit of the setup.
    private static let maxBoundBytes: Int = 2_500
    /// These mark the parts of the name that are not queries.
    private static let uniqueMark: String = "unique="
    private static let orderMark: String = "order="
    private static let rehearsalMark: String = "rehearsal="

    /// Queries that do not fit into the name are left out.
    package static func startingPoint(upload: String, options: String, key: String, question: KeyQuestion)
        -> StartingPoint?
    {
        startingPoint(upload: upload, options: options, key: key, question: question, marked: [])
    }

    /// A sandbox with the weighted collection and the settings of a rehearsal.
    package static func startingPoint(
        upload: String, options: String, question: KeyQuestion, after rehearsal: Rehearsal
    )
        -> StartingPoint?
    {
        let plan = rehearsal.plan
        let minutes = Int(rehearsal.outcomes[0].seconds / 60) + 1
        let settings = "\(rehearsalMark)\(plan.sizeBytes)B,\(plan.shards),\(plan.copySpeed),\(plan.rate),\(minutes)"
        let key = BSONValue.document(plan.key).shellLiteral
        return startingPoint(upload: upload, options: options, key: key, question: question, marked: [settings])
    }

    private static func startingPoint(
        upload: String, options: String, key: String, question: KeyQuestion, marked settings: [String]
    ) -> StartingPoint? {
        let marked =
            settings + question.unique.map { uniqueMark + $0 } + (question.order.map { [orderMark + $0] } ?? [])
        return (0...question.queries.count).reversed().lazy.compactMap { count in
            let parts = [upload, options, key] + marked + question.queries.prefix(count)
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
        question = KeyQuestion(keys: [parts[2]])
        for part in parts[3...] {
            if part.hasPrefix(Self.uniqueMark) {
                question.unique.append(String(part.trimmingPrefix(Self.uniqueMark)))
            } else if part.hasPrefix(Self.orderMark) {
                question.order = String(part.trimmingPrefix(Self.orderMark))
            } else if part.hasPrefix(Self.rehearsalMark) {
                let settings = part.trimmingPrefix(Self.rehearsalMark).split(separator: ",").map(String.init)
                guard settings.count == 5, let minutes = UInt16(settings[4]) else { return nil }
                question.size = settings[0]
                question.shards = settings[1]
                question.copySpeed = settings[2]
                question.rate = settings[3]
                rehearsedMinutes = Int(minutes)
            } else {
                question.queries.append(part)
            }
        }
    }

    func edition(on host: LabHost) throws(HostingError) -> LabEdition {
        let file: DataFile
        let comparison: KeyComparison
        guard rehearsedMinutes == nil || host.addsLearners else { throw .notFound("A class server has no rehearsals.") }
        let sizeBytes = question.size.flatMap { Figure.bytes(parsing: $0) }
        do { file = try UploadedSample.file(upload, options: options, sizeBytes: sizeBytes, on: host) } catch {
            throw .notFound(error.message + ".")
        }
        do { comparison = try question.answer(on: file) } catch {
            throw .notFound(error.message)
        }
        let report = comparison.keys[0]
        if let reason = report.refused { throw .notFound(reason) }
        if let rehearsedMinutes {
            let plan: RehearsalPlan
            do {
                plan = try RehearsalPlan(report, of: comparison, on: file, for: question, sizePlace: "the form")
            } catch {
                throw .notFound(error.message)
            }
            return try StartingPoint(plan, balancingMinutes: rehearsedMinutes).edition(loading: file)
        }
        let collection = "db.getCollection(\"\(file.collection)\")"
        let calls = comparison.advice.trials.map(\.calls)
        let finds = (calls.isEmpty ? [".find()"] : calls).map { collection + $0 }
        let unique = comparison.options.uniqueKeys.enumerated().map { number, key in
            "try { \(collection).createIndex(\(key.orderedLiteral), { unique: true, name: \"unique_\(number + 1)\" }) } catch (duplicates) {}"
        }
        let indexes = comparison.advice.indexes.map { "\(collection).createIndex(\($0.orderedLiteral))" }
        let text = """
            ```shell setup
            \((unique + indexes).joined(separator: "\n"))
            \(finds[0]).explain()
            ```

            `\(file.namespace)` is sharded by your key\(indexes.isEmpty ? "" : ", and has the proposed indexes").
            \(unique.isEmpty ? "" : "It has your unique indexes, unless the file violates them. ")\
            Run a query, and see which shards the router asks.

            ```shell
            \(finds.joined(separator: "\n"))
            ```

            Choose **Index** in the **Scene** menu to see how the last query finds its documents.
            """
        let point = StartingPoint(
            name: StartingPoint.shards.name, title: "Your shard key", sandbox: "{ shards: \(Self.shards) }",
            setup: Self.setup(of: file.namespace, report), text: text)
        return try point.edition(loading: file)
    }

    /// A sample is too small for the balancer, so its chunks are placed before it is loaded.
    private static func setup(of namespace: String, _ report: KeyReport) -> String {
        let sharding = "sh.shardCollection(\"\(namespace)\", \(report.pattern.document.orderedLiteral))"
        guard !report.pattern.fields[0].hashed else { return sharding }
        let available = report.bounds.count - 1
        let count = min(available, maxChunks)
        var kept = [report.bounds[0]]
        let end = report.bounds[available]
        for index in 1..<count {
            // The start of a long text divides the chunks as well, and a value can be MinKey or MaxKey itself.
            let fields = report.bounds[index * available / count].document.map { name, value in
                (name, value.string.map { BSONValue.string(String($0.unicodeScalars.prefix(200))) } ?? value)
            }
            let bound = KeyBound(BSONDocument(fields))
            let isBetween = kept[kept.count - 1].key < bound.key && bound.key < end.key
            if isBetween, bound.document.orderedLiteral.utf8.count <= maxBoundBytes { kept.append(bound) }
        }
        let bounds = (kept + [end]).map(\.document.orderedLiteral)
        let moves = kept.indices.filter { $0 % shards > 0 }.map {
            "sh.moveRange(\"\(namespace)\", \"shard-0\($0 % shards + 1)\", \(bounds[$0]), \(bounds[$0 + 1]))"
        }
        return ([sharding] + moves).joined(separator: "\n")
    }
}
