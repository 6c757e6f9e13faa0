import BSON
package import LabEngine
import LabSandbox
package import LabViews
import ShardCluster
import Wording

/// A rehearsal in words. The page shows the same table.
package struct RehearsalText {
    private let rehearsal: Rehearsal

    package static let headings: [String] = Rehearsal.Method.allCases.map(name)
    private static let maxNamedChunks: Int = 3

    package init(_ rehearsal: Rehearsal) { self.rehearsal = rehearsal }

    package static func name(of method: Rehearsal.Method) -> String { capitalised(method.rawValue) }

    package var title: String {
        let plan = rehearsal.plan
        return "Rehearsal of \(BSONValue.document(plan.key).shellLiteral): \(Figure.bytes(plan.sizeBytes)) "
            + "from one shard to \(plan.shards)"
    }

    /// Each has a label, and a cell for each method.
    package var rows: [[String]] {
        func row(_ label: String, _ cell: (Rehearsal.Outcome) -> String) -> [String] {
            [label] + rehearsal.outcomes.map(cell)
        }
        let first = rehearsal.outcomes[0]
        let time = row("Time until even") {
            guard $0.hasMoved || !$0.isEven else { return "nothing moves: too little data" }
            let span = Figure.span(minutes: Int64(($0.seconds / 60).rounded(.up)))
            return $0.isEven ? span : "never; stops after \(span)"
        }
        let shards = first.shards.enumerated().map { index, shard in
            row("\(shard.name): data / peak disk") {
                "\(Figure.bytes($0.shards[index].bytes)) / \(Figure.bytes($0.shards[index].peakDiskBytes))"
            }
        }
        let jumbo = row("In jumbo chunks") {
            $0.jumboChunks.isEmpty
                ? "none" : "\(Figure.bytes($0.jumboBytes)) in \(counted($0.jumboChunks.count, "chunk"))"
        }
        let queries = first.latencies.indices.map { index in
            row("Query \(index + 1): p95 before / meanwhile / after") {
                let latency = $0.latencies[index]
                return [latency.before, latency.meanwhile, latency.after]
                    .map { $0.map(Figure.span(seconds:)) ?? "no answer" }.joined(separator: " / ")
            }
        }
        return [time] + shards + [jumbo] + queries
    }

    package var notes: [String] {
        let plan = rehearsal.plan
        var notes: [String] = []
        let largest = rehearsal.outcomes[0].jumboChunks.prefix(Self.maxNamedChunks).map { chunk, value in
            let fields = value.map { "\($0.key): \($0.value.excerpt)" }
            return "{ \(fields.joined(separator: ", ")) } (\(Figure.bytes(chunk.bytes)))"
        }
        if !largest.isEmpty {
            notes.append(
                "The largest jumbo chunks hold \(listed(largest)). The balancer marks only chunks that it has tried "
                    + "to move. Add a field to the key, so that they can be split.")
        }
        for index in rehearsal.outcomes[0].latencies.indices {
            let answered = rehearsal.outcomes.map { $0.latencies[index].minThroughput }.min() ?? 0
            guard answered < 0.9 * Double(plan.rate) else { continue }
            notes.append(
                "The cluster is overloaded at times: it answers query \(index + 1) only \(Figure.compact(answered)) times "
                    + "per second. Lower the rate, or limit the queries that read many documents.")
        }
        if let count = rehearsal.outcomes.compactMap(\.initialChunks).first {
            notes.append(
                "Resharding is reshardCollection to the same key, with forceRedistribution and numInitialChunks: \(count). "
                    + "It includes rebuilding the indexes, and the balancer's work afterwards.")
        }
        if rehearsal.rangeBytes > ClusterSettings.defaultRangeSizeBytes {
            notes.append(
                "With this sample, data moves in ranges of \(Figure.bytes(rehearsal.rangeBytes)), so fewer chunks become "
                    + "jumbo than on a server. A larger sample gives finer ranges.")
        }
        return notes
    }

    package var assumptions: String {
        let plan = rehearsal.plan
        let load =
            plan.load == nil
            ? "Add queries to see their latency."
            : "Each query runs \(counted(plan.rate, "time")) per second on \(RehearsalPlan.tier) shards, as a find with "
                + "its leading filter, sort and limit. Meanwhile is the highest p95."
        return
            "Assumptions: sizes and placement come from the sample, and times from copying \(plan.copySpeed) MB/s to a "
            + "shard. The indexes exist already, disks are not compressed, and nothing is written. \(load)"
    }

    package func lines(on surface: Surface) -> [String] {
        var table = TextTable(([""] + Self.headings).map { TextTable.Column($0, isWhole: true) })
        for row in rows { table.append(row) }
        return [surface.paint(title, .bold)] + table.lines(on: surface) + [""] + surface.wrapped([assumptions] + notes)
    }
}
