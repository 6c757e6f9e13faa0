import BSON
import PlatformCore
import QueryLanguage
import SimKernel

struct RebalancerSettings: Sendable, Hashable {
    /// How a node's size is measured.
    enum Measure: String, Sendable {
        case bytes, requests

        func weight(_ partition: PartitionMap.Partition) -> Double {
            switch self {
            case .bytes: Double(partition.bytes)
            case .requests: partition.requests
            }
        }
    }

    var strategy = PlacementStrategy.consistentHashing
    /// Rebalancing is needed when max |size - mean| / mean exceeds this.
    var threshold = 0.2
    var measure = Measure.bytes
    /// Points of each node on the ring.
    var virtualNodes = 128
    /// The rate at which a node sends or receives a move, in MB/s (10^6 bytes).
    var bandwidth = 100.0
    /// Whether it checks every second and rebalances automatically.
    var automatic = false

    /// The fixed time of a move: setup before its first byte, plus handover after its last.
    static let moveOverhead: Micros = .milliseconds(50)
    static let virtualNodeLimit: Int64 = 1_000

    /// The duration of a move: the overhead plus the transfer time.
    func span(bytes: Int64) -> Micros {
        Self.moveOverhead + .seconds(Double(bytes) / (bandwidth * 1_000_000))
    }

    func hash(into trace: inout TraceHash) {
        guard self != RebalancerSettings() else { return }
        trace.combine(strategy.rawValue)
        trace.combine(measure.rawValue)
        trace.combine(threshold)
        trace.combine(UInt64(virtualNodes))
        trace.combine(bandwidth)
        trace.combine(automatic ? UInt64(1) : 0)
    }

    /// Applies the options that are given.
    ///
    /// - Throws: BadValue (2) or TypeMismatch (14) for an invalid option.
    mutating func read(_ options: Options) throws(CommandError) {
        strategy = try options.choice("strategy", of: PlacementStrategy.self) ?? strategy
        if let name = try options.string("measure") {
            guard let measure = Measure(rawValue: name) else {
                throw .badValue("\(options.owner): measure must be \"bytes\" or \"requests\", not \"\(name)\".")
            }
            self.measure = measure
        }
        if let threshold = try options.number("threshold") {
            guard threshold > 0 else {
                throw .badValue("\(options.owner): threshold must be greater than 0 and at most 1, not \(threshold).")
            }
            self.threshold = threshold
        }
        if let points = try options.integer("virtualNodes") { virtualNodes = Int(points) }
        if let rate = try options.number("bandwidth") { bandwidth = rate }
        if let automatic = try options.bool("automatic") { self.automatic = automatic }
    }

    func document(partitions: Int) -> BSONDocument {
        [
            "strategy": .string(strategy.rawValue), "threshold": .double(threshold),
            "measure": .string(measure.rawValue), "virtualNodes": .number(virtualNodes),
            "partitions": .number(partitions), "bandwidth": .double(bandwidth), "automatic": .bool(automatic),
        ]
    }
}
