import BSON
import PlatformCore
import ShardCluster
import SimKernel

/// Statistics of a probe's completed operations.
struct ProbeStatistics {
    /// The completed operations that started in the window.
    private var ended: [(operation: Probe.Operation, outcome: Probe.Outcome, latency: Micros)] = []

    init(_ probe: Probe, window: Window) {
        for operation in probe.operations where operation.started >= window.from && operation.started < window.to {
            guard case .ended(let outcome, let time) = operation.state else { continue }
            ended.append((operation, outcome, time - operation.started))
        }
    }

    /// The availability is the share of the requests that were answered, or null if there are none.
    func counts(writes: Bool? = nil) -> BSONDocument {
        let chosen = ended.filter { writes == nil || $0.operation.isWrite == writes }
        let good = chosen.filter { $0.outcome == .success }.count
        return [
            "requests": .number(Int64(chosen.count)), "answered": .number(Int64(good)),
            "failed": .number(Int64(chosen.count - good)),
            "availability": chosen.isEmpty ? .null : .double(Double(good) / Double(chosen.count)),
        ]
    }

    /// Repeats the counts under their old names.
    static func appendOldNames(to document: inout BSONDocument) {
        for (old, name) in [("attempts", "requests"), ("successes", "answered"), ("failures", "failed")] {
            document.append(old, document[name] ?? .null)
        }
    }

    /// Nearest-rank latency percentiles of the successful operations, in milliseconds.
    func latencies(writes: Bool? = nil) -> BSONDocument {
        let samples = ended.filter { (writes == nil || $0.operation.isWrite == writes) && $0.outcome == .success }
            .map { $0.latency.inSeconds * 1_000 }
        var document = BSONDocument()
        for percent in [50, 95, 99] {
            let value = NearestRank.percentile(Double(percent), of: samples)
            document.append("p\(percent)Ms", value.map { .double($0) } ?? .null)
        }
        return document
    }

    var staleReads: Int64 { Int64(ended.filter { $0.operation.staleness != nil }.count) }

    var maxStalenessMs: BSONValue {
        .double((ended.compactMap(\.operation.staleness).max() ?? 0).inSeconds * 1_000)
    }

    func errors(_ failures: [Probe.Failure]) -> BSONValue {
        .array(
            failures.compactMap { failure in
                let same = ended.filter { $0.outcome == .failure(code: failure.code) }
                guard let first = same.first else { return nil }
                return [
                    "code": .int32(failure.code), "codeName": .string(failure.name),
                    "message": .string(failure.message), "count": .number(Int64(same.count)),
                    "first": .date(VirtualDate.ms(first.operation.started)),
                ]
            })
    }

    /// Numbers of the writes that were acknowledged.
    func acknowledged(in log: ProbeLog) -> [Int] {
        ended.compactMap { entry in
            entry.operation.number.flatMap { log.writes[$0].acknowledged == nil ? nil : $0 }
        }
    }
}
