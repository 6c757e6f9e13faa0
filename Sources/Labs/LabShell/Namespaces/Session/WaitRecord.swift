import BSON
import CloudPlatform
import QueryLanguage
import ShardCluster
import SimKernel

/// The counters at the start of an input's first `wait`, for the summary that its last `wait` prints.
struct WaitRecord: Sendable {
    var start: Start?

    struct Start: Sendable {
        var time: Micros
        var batches: Double
        var documents: Double
        var failed: Double
        var requests: RequestCounts
        var moves: Int
        var partitionMoves: Int
        /// The number of platform events so far.
        var events: Int
        var stores: [StoreCounts]
        var hasCluster: Bool
    }
}

extension Machine {
    /// Records the counters, once per input (and again inside `fork`).
    mutating func beginWaiting() {
        if waiting.start == nil { waiting.start = world.simulation?.counters }
    }

    /// - Parameter stated: A span that the summary must begin with.
    func waitSummary(stating stated: Micros? = nil) -> String {
        waiting.start.flatMap { world.simulation?.summary(since: $0, stating: stated) } ?? ""
    }
}

extension SandboxPointer {
    fileprivate var counters: WaitRecord.Start {
        WaitRecord.Start(
            time: now, batches: loadCount("batches"), documents: loadCount("documents"),
            failed: loadCount("failed"), requests: requestCounts,
            moves: cluster.migrations.history.count, partitionMoves: partitionMoves,
            events: eventCount, stores: storeCounts, hasCluster: hasCluster)
    }

    private func loadCount(_ name: String) -> Double { fact("load." + name)?.double ?? 0 }

    /// `409 batches, 40.9 M documents, 0 failed, p95 4.2 s over the whole wait; 52 chunks moved`, or
    /// `2,927 requests answered, 3 failed`, and then elections and faults.
    fileprivate func summary(since start: WaitRecord.Start, stating stated: Micros?) -> String {
        var parts: [String] = []
        let batches = loadCount("batches") - start.batches
        let failed = loadCount("failed") - start.failed
        if batches > 0 || failed > 0 {
            let window: BSONDocument = ["since": .date(VirtualDate.ms(start.time)), "until": .date(date)]
            var text =
                "\(plural(batches, "batch", "batches")), \(Self.magnitude(loadCount("documents") - start.documents)) documents, \(NumberText.text(failed)) failed"
            if let p95 = fact("load.p95", [.document(window)])?.double {
                text += ", p95 \(Unit.text(p95, "s")) over the whole wait"
            }
            parts.append(text)
        }
        if let requests = requestsText(requestCounts - start.requests) { parts.append(requests) }
        let moves = movesText(since: start.moves)
        // Just after a move, "0 chunks moved" would read as if that move had failed.
        let followsMove = cluster.migrations.history.last.map { (start.time - $0.end).inSeconds < 1 } ?? false
        if !moves.isEmpty || (batches > 0 || failed > 0) && !followsMove && cluster.shards.count > 1 {
            parts.append(moves.isEmpty ? "0 chunks moved" : moves)
        }
        let partitions = partitionMoves - start.partitionMoves
        if partitions > 0 { parts.append(plural(Double(partitions), "partition moved", "partitions moved")) }
        var incidents = incidents(since: start)
        if batches == 0, failed == 0, sendsBatches {
            incidents.insert("the load is running, but no batch finished", at: 0)
        }
        if moves.isEmpty, !cluster.migrations.active.isEmpty {
            incidents.append(plural(Double(cluster.migrations.active.count), "range is moving", "ranges are moving"))
        }
        let elapsed = parts.isEmpty ? Unit.span(now - start.time) : nil
        if let elapsed {
            if incidents.isEmpty { incidents = otherEvents(since: start.events) }
            parts.append("\(elapsed) passed" + (incidents.isEmpty ? "." : ""))
        }
        if let stated, Unit.span(stated) != elapsed { parts.insert("\(Unit.span(stated)) passed", at: 0) }
        return (parts + incidents).joined(separator: "; ")
    }

    /// `2,927 requests answered, 3 failed`, or `550 requests answered, 450 unanswered`; nil if there were none.
    private func requestsText(_ requests: RequestCounts) -> String? {
        let unanswered = requests.unanswered
        guard requests.answered > 0 || requests.failed > 0 || unanswered > 0 else { return nil }
        var text = "\(plural(Double(requests.answered), "request", "requests")) answered"
        if requests.late > 0 { text += " (\(NumberText.grouped(Double(requests.late))) late)" }
        if unanswered > 0 { text += ", \(NumberText.grouped(Double(unanswered))) unanswered" }
        if requests.failed > 0 || unanswered == 0 { text += ", \(NumberText.grouped(Double(requests.failed))) failed" }
        return text
    }

    /// `52 chunks moved`, or `0 chunks moved, 1 move failed: ` and the last error; empty if there was no migration.
    private func movesText(since first: Int) -> String {
        let ended = cluster.migrations.history.dropFirst(first)
        guard !ended.isEmpty else { return "" }
        var errors: [String] = []
        for migration in ended {
            if case .failed(let error) = migration.outcome { errors.append(error.message) }
        }
        let moved = plural(Double(ended.count - errors.count), "chunk moved", "chunks moved")
        guard let last = errors.last else { return moved }
        return "\(moved), \(plural(Double(errors.count), "move", "moves")) failed: \(last)"
    }

    private func plural(_ count: Double, _ one: String, _ many: String) -> String {
        "\(NumberText.grouped(count)) \(count == 1 ? one : many)"
    }

    /// Formats a count as `250,000` or `40.9 M`.
    private static func magnitude(_ count: Double) -> String {
        count < 1_000_000 ? NumberText.grouped(count) : NumberText.fixed(count / 1_000_000, 1) + " M"
    }
}
