import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

extension Platform {
    static let probeLimit = 64

    mutating func beginProbe(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        guard regions.probes.count < Self.probeLimit else {
            throw .badValue("A sandbox can have at most \(Self.probeLimit) probes.")
        }
        let options = try arguments.options(0)
        if !rules.hasOldNames { try options.refuseHidden() }
        let index = startProbe(try probeSpecification(options))
        return ["ok": 1, "name": .string(regions.probes[index].specification.name)]
    }

    func probe(named name: String) throws(CommandError) -> Probe {
        guard let probe = regions.plainProbes.last(where: { $0.specification.name == name }) else {
            let names = regions.plainProbes.map(\.specification.name).joined(separator: ", ")
            throw .badValue(
                "There is no probe \"\(name)\". "
                    + (names.isEmpty ? "regions.probe({...}) starts one." : "Available: \(names)."))
        }
        return probe
    }

    func heading(_ probe: Probe) -> BSONDocument {
        let target =
            switch probe.specification.target {
            case .store(let index): regions.stores[index].name
            case .collection(let namespace): namespace.text
            }
        return [
            "name": .string(probe.specification.name), "from": .string(probe.specification.region),
            "target": .string(target), "running": .bool(now < probe.ends),
        ]
    }

    mutating func figures(_ probe: Probe, _ window: Window, cluster: inout Cluster) -> BSONDocument {
        let figures = ProbeStatistics(probe, window: window)
        var document = heading(probe)
        for (key, value) in figures.counts() { document.append(key, value) }
        for (key, value) in figures.latencies() { document.append(key, value) }
        document.append("errors", figures.errors(probe.failures))
        document.append("staleReads", .number(figures.staleReads))
        document.append("maxStalenessMs", figures.maxStalenessMs)
        let lost = lostWrites(of: probe, figures.acknowledged(in: regions.logs[probe.log]), cluster: &cluster)
        document.append("lostWrites", lost.map { .number(Int64($0)) } ?? .null)
        for (name, writes) in [("reads", false), ("writes", true)] {
            var part = figures.counts(writes: writes)
            for (key, value) in figures.latencies(writes: writes) { part.append(key, value) }
            if rules.hasOldNames { ProbeStatistics.appendOldNames(to: &part) }
            document.append(name, .document(part))
        }
        if rules.hasOldNames { ProbeStatistics.appendOldNames(to: &document) }
        return document
    }

    /// The number of acknowledged writes that have been lost; nil if the cluster cannot be queried now.
    private mutating func lostWrites(of probe: Probe, _ acknowledged: [Int], cluster: inout Cluster) -> Int? {
        guard probe.specification.inserts, case .collection(let namespace) = probe.specification.target,
            hasCluster, !acknowledged.isEmpty
        else { return lostWrites(regions.logs[probe.log], acknowledged, cluster: &cluster)?.count }
        let found = execute(
            [
                "distinct": .string(namespace.collection), "key": "n",
                "query": ["probe": .string(probe.specification.name)],
            ], database: namespace.database, cluster: &cluster)
        guard let numbers = found["values"]?.array else { return nil }
        let present = Set(numbers.compactMap(\.int64))
        return acknowledged.count { !present.contains(Int64($0)) }
    }

    /// The writes among `acknowledged` that have been lost; nil if the cluster cannot be queried now.
    mutating func lostWrites(_ log: ProbeLog, _ acknowledged: [Int], cluster: inout Cluster) -> [Int]? {
        switch log.target {
        case .store(let index):
            let fates = regions.stores[index].fates()
            return acknowledged.filter { number in
                guard let stored = log.writes[number].stored, case .lost = fates[stored] else { return false }
                return true
            }
        case .collection(let namespace):
            if acknowledged.isEmpty { return [] }
            guard hasCluster else { return nil }
            let found = execute(
                [
                    "find": .string(namespace.collection), "filter": ["_id": ["$regex": "^probe-"]],
                    "batchSize": 1_000,
                ], database: namespace.database, cluster: &cluster)
            guard let documents = found["cursor"]?.document?["firstBatch"]?.array else { return nil }
            var words: [String: Int64] = [:]
            for document in documents {
                for (word, bits) in document.document?["marks"]?.document ?? [:] {
                    words[word, default: 0] |= bits.int64 ?? 0
                }
            }
            return acknowledged.filter { number in
                let mark = ProbeMark(number)
                return words[mark.word, default: 0] & mark.bit == 0
            }
        }
    }
}
