import BSON
import ShardCluster
import SimKernel

/// At the end, compares all that clients were told with all that is stored.
extension Swarm {
    mutating func checkFinalState() {
        checkAll()
        checkRegisters()
        checkTokens(Self.counters, count: SwarmModel.counterCount, initially: 0)
        checkTokens(Self.accounts, count: SwarmModel.accountCount, initially: SwarmModel.balance)
        checkItems()
    }

    /// Appends each register's stored value as a final read, and checks that its history is linearizable.
    private mutating func checkRegisters() {
        var last = Array(repeating: SwarmModel.absent, count: SwarmModel.registerCount)
        for document in owned(Self.registers) {
            guard let key = document["key"]?.int64 else { continue }
            if last[Int(key)] != SwarmModel.absent { note(["register \(key) exists twice"]) }
            last[Int(key)] = document["v"]?.int64 ?? 0
        }
        for key in last.indices {
            model.registers[key].append(
                RegisterOperation(kind: .read(last[key]), call: cluster.now, end: cluster.now))
            switch LinearizabilityCheck.verdict(on: model.registers[key], initially: 0) {
            case .linearizable: break
            case .notLinearizable: note(["register \(key): its history is not linearizable"])
            case .undecided: report.undecided += 1
            }
        }
    }

    /// Each acknowledged write is stored once, no refused one is stored, none is stored twice, and the sums are right.
    private mutating func checkTokens(_ name: Namespace, count: Int, initially balance: Int64) {
        let documents = owned(name)
        if documents.count != count { note(["\(name) has \(documents.count) documents, not \(count)"]) }
        var found = Array(repeating: 0, count: model.tokens.count)
        var sum: Int64 = 0
        for document in documents {
            let log = document["log"]?.array ?? []
            sum += document["n"]?.int64 ?? 0
            if name == Self.counters, document["n"]?.int64 != Int64(log.count) {
                note(["\(name): counter \(document["key"]?.int64 ?? -1) does not add up"])
            }
            for token in log { found[Int(token.int64 ?? 0)] += 1 }
        }
        if name == Self.accounts, sum != Int64(count) * balance { note(["the accounts hold \(sum)"]) }
        for (token, times) in found.enumerated() {
            let expected: Int
            switch model.tokens[token].place {
            case .counter: expected = name == Self.counters ? 1 : 0
            case .accounts: expected = name == Self.accounts ? 2 : 0
            }
            let isRight =
                switch model.tokens[token].fate {
                case .acknowledged: times == expected
                case .refused: times == 0
                case .unknown: times == 0 || times == expected
                }
            if !isRight {
                note(["\(name): write \(token), \(model.tokens[token].fate), exists \(times) times, not \(expected)"])
            }
        }
    }

    private mutating func checkItems() {
        var found = Array(repeating: 0, count: model.items.count)
        for document in owned(Self.items) { found[Int(document["_id"]?.int64 ?? 0)] += 1 }
        for (item, times) in found.enumerated() {
            let record = model.items[item]
            if times > 1 { note(["item \(item) exists \(times) times"]) }
            if record.inserted == .acknowledged, record.removed == nil, times == 0 {
                note(["item \(item) was acknowledged but is lost"])
            }
            if record.removed == .acknowledged, times > 0 { note(["item \(item) was removed but still exists"]) }
        }
    }
}
