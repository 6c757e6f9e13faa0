package import BSON
import SimKernel
import Wording

/// `$group`: accumulators over documents with the same key.
package struct GroupStage: Sendable {
    package let id: Expression
    package let accumulators: [Accumulator]

    init(id: Expression, accumulators: [Accumulator]) {
        self.id = id
        self.accumulators = accumulators
    }

    init(_ operand: BSONValue, variables: [String]) throws(CommandError) {
        guard let document = operand.document else {
            throw .location(15947, "a group's fields must be specified in an object")
        }
        var id: Expression?
        var accumulators: [Accumulator] = []
        for (name, value) in document {
            if name == "_id" {
                if let document = value.document,
                    document.contains(where: { $0.value.isNumber || $0.value.bool != nil }),
                    !FieldNames.startsWithDollar(document.firstKey ?? "")
                {
                    throw .location(17390, "$group does not support inclusion-style expressions")
                }
                id = try Expression(parsing: value, variables: variables)
                // A missing field becomes null in a key with one field; in a key with several it is left out.
                if case .object(let fields)? = id, fields.count == 1 {
                    id = .object([(fields[0].name, .ifNull([fields[0].value, .constant(.null)]))])
                }
            } else {
                accumulators.append(try Accumulator(name: name, value, variables: variables))
            }
        }
        guard let id else { throw .location(15955, "a group specification must include an _id") }
        self.init(id: id, accumulators: accumulators)
    }

    /// The fields of a stage that only counts, such as `{_id: CONSTANT, n: {$sum: 1}}`; nil for any other.
    package var countOnly: (id: BSONValue, names: [String])? {
        guard let id = id.constantValue, !accumulators.isEmpty else { return nil }
        for accumulator in accumulators {
            switch accumulator.kind {
            case .count: continue
            case .sum where accumulator.input.constantValue?.int64 == 1: continue
            default: return nil
            }
        }
        return (id, accumulators.map(\.name))
    }
}

/// Runs `$group`. Groups are returned in order of their keys' first appearance.
final class GroupRun: StageRun {
    private let stage: GroupStage
    private let environment: PipelineEnvironment
    private var places: [KeyString: Int] = [:]
    private var groups: [(id: BSONValue, states: [AccumulatorState])] = []
    private var memory: CollectedMemory

    /// The maximum number of groups, which models the server's memory limit of 100 MB.
    static let groupLimit = 1_000_000

    init(_ stage: GroupStage, _ environment: PipelineEnvironment) {
        self.stage = stage
        self.environment = environment
        memory = CollectedMemory(environment.budget)
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        try add(document, count: 1)
        return true
    }

    func add(_ document: BSONDocument, count: Int) throws(CommandError) {
        let scope = ExpressionScope(document, environment.constants)
        let id = try stage.id.evaluate(scope) ?? .null
        let key = KeyString(environment.constants.collation.key(id))
        try WorkMeter.charge(key.bytes.count / 256 + stage.accumulators.count / 16)
        let place: Int
        if let known = places[key] {
            place = known
        } else {
            guard groups.count < Self.groupLimit else {
                throw .beyondLimit(
                    .queryExceededMemoryLimitNoDiskUseAllowed,
                    "cannot group on disk, and has a memory limit of \(Figure.grouped(Double(Self.groupLimit))) groups",
                    advice: "Add a $match or a $sample before the $group.")
            }
            try memory.add(key)
            try memory.add(id.memoryBytes + stage.accumulators.count * MemoryLayout<AccumulatorState>.stride)
            place = groups.count
            places[key] = place
            var states: [AccumulatorState] = []
            states.reserveCapacity(stage.accumulators.count)
            for accumulator in stage.accumulators { states.append(try accumulator.begin(id, environment.constants)) }
            groups.append((id, states))
        }
        for (index, accumulator) in stage.accumulators.enumerated() {
            let value = try accumulator.input.evaluate(scope)
            let growth = try groups[place].states[index].add(value, document: document)
            if growth != 0 { try memory.add(growth) }
            if count > 1 { groups[place].states[index].addAgain(value, times: count - 1) }
        }
    }

    func finish(to next: StageOutput) throws(CommandError) -> Bool {
        defer {
            (places, groups) = ([:], [])
            memory.release()
        }
        for group in groups {
            var document = BSONDocument()
            try document.append("_id", computed: group.id)
            for (accumulator, state) in zip(stage.accumulators, group.states) {
                try document.append(accumulator.name, computed: state.result)
            }
            guard try next(document) else { return false }
        }
        return true
    }
}
