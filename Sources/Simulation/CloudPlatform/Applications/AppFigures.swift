import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// What an application's requests that started in a window have led to.
struct AppFigures {
    private struct Totals {
        var answered: Int64 = 0
        var failed: Int64 = 0
        var pending: Int64 = 0
        var missed: Int64 = 0
        var lost: Int64 = 0
        var longest: Micros = 0

        mutating func add(_ operation: Probe.Operation, isLost: Bool, now: Micros) {
            guard case .ended(let outcome, let time) = operation.state else {
                pending += 1
                longest = max(longest, now - operation.started)
                return
            }
            longest = max(longest, time - operation.started)
            if outcome == .success { answered += 1 } else { failed += 1 }
            if outcome == .failure(code: CommandError.missedCode) { missed += 1 }
            if isLost { lost += 1 }
        }

        var document: BSONDocument {
            [
                "requests": .number(answered + failed), "answered": .number(answered), "failed": .number(failed),
                "pending": .number(pending), "missed": .number(missed), "lostWrites": .number(lost),
                "longestMs": .double(longest.inSeconds * 1_000),
            ]
        }
    }

    private struct Cause {
        let request: Int
        let code: Int32
        let first: Micros
        var last: Micros = 0
        var count: Int64 = 0
    }

    private(set) var document = BSONDocument()

    /// Looks up each acknowledged write of the window.
    init(_ probe: Probe, window: Window, in cluster: Cluster, now: Micros) {
        let requests = probe.application?.requests ?? []
        var all = Totals()
        var totals = requests.map { _ in Totals() }
        var asked = requests.map { _ in 0 }
        var inserts = requests.map { _ in [Int: Int64]() }
        var causes: [Cause] = []
        let start = probe.operations.partitioningIndex { $0.started >= window.from }
        for operation in probe.operations[start...].prefix(while: { $0.started < window.to }) {
            guard let sent = operation.request else { continue }
            let place = Int(sent.request)
            let isLost = sent.isAcknowledged && requests[place].keeper(of: operation, in: cluster) == nil
            all.add(operation, isLost: isLost, now: now)
            totals[place].add(operation, isLost: isLost, now: now)
            switch operation.state {
            case .ended(.success, _):
                asked[place] += Int(sent.shardsAsked)
                if let shard = sent.shard { inserts[place][Int(shard), default: 0] += 1 }
            case .ended(.failure(let code), _):
                let row = causes.firstIndex { $0.request == place && $0.code == code } ?? causes.count
                if row == causes.count { causes.append(Cause(request: place, code: code, first: operation.started)) }
                causes[row].last = operation.started
                causes[row].count += 1
            default: break
            }
        }
        WorkMeter.spend(Int(all.answered + all.failed) / 4)
        var byRequest = BSONDocument()
        for (place, request) in requests.enumerated() {
            var own = totals[place].document
            let answered = Double(totals[place].answered)
            if request.kind == .find {
                own["shardsAsked"] = answered > 0 ? .double(Double(asked[place]) / answered) : .null
            }
            if request.kind == .insert { own.append(fieldsOf: Self.shares(of: inserts[place], in: cluster)) }
            byRequest.append(request.name, .document(own))
        }
        document = all.document
        document["errors"] = .array(causes.map { Self.error($0, of: requests[$0.request].name, in: probe) })
        document["byRequest"] = .document(byRequest)
    }

    private static func shares(of inserts: [Int: Int64], in cluster: Cluster) -> BSONDocument {
        let counts = cluster.shards.compactMap { shard in
            inserts[shard.id.slot].map { (shard.name, BSONValue.number($0)) }
        }
        let hottest = inserts.values.max().map { Double($0) / Double(inserts.values.reduce(0, +)) }
        return [
            "insertsByShard": .document(BSONDocument(counts)), "hottestShare": hottest.map { .double($0) } ?? .null,
        ]
    }

    private static func error(_ cause: Cause, of request: String, in probe: Probe) -> BSONValue {
        let failure = probe.failures.first { $0.code == cause.code }
        return [
            "request": .string(request), "code": cause.code < 0 ? .null : .int32(cause.code),
            "codeName": .string(failure?.name ?? ""), "message": .string(failure?.message ?? ""),
            "count": .number(cause.count), "first": .date(VirtualDate.ms(cause.first)),
            "last": .date(VirtualDate.ms(cause.last)),
        ]
    }
}
