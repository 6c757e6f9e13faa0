import BSON
import SimKernel

/// `$lookup`: the documents of another collection that belong to each document.
package struct LookupStage: Sendable {
    /// Nil if the pipeline starts with `$documents`.
    let from: String?
    let name: FieldPath
    /// Local and foreign path of an equality join.
    let equality: (local: FieldPath, foreign: FieldPath)?
    let variables: [(name: String, value: Expression)]
    var pipeline: Pipeline?
    var kind: JoinQuery.Kind = .ordinary

    init(_ operand: BSONValue, variables outer: [String], depth: Int, _ collation: Collation) throws(CommandError) {
        guard let document = operand.document else {
            throw .failedToParse("the $lookup stage specification must be an object, but found \(operand.typeName)")
        }
        var texts: [String: String] = [:]
        var variables: [(name: String, value: Expression)] = []
        var stages: [BSONValue]?
        for (key, value) in document {
            switch key {
            case "from", "as", "localField", "foreignField":
                guard let text = value.string else {
                    throw .failedToParse(
                        "$lookup argument '\(key): \(value.serverText)' must be a string, is type \(value.typeName)")
                }
                if !text.isEmpty { texts[key] = text }
            case "pipeline":
                guard let array = value.array else {
                    throw .typeMismatch("'pipeline' option must be specified as an array")
                }
                stages = array
            case "let":
                guard let bindings = value.document else {
                    throw .failedToParse(
                        "$lookup argument 'let: \(value.serverText)' must be an object, is type \(value.typeName)")
                }
                for (name, value) in bindings {
                    try VariableName.check(name)
                    variables.append((name, try Expression(parsing: value, variables: outer)))
                }
            default: throw .failedToParse("unknown argument to $lookup: \(key)")
            }
        }
        guard let name = texts["as"] else { throw .failedToParse("must specify 'as' field for a $lookup") }
        from = texts["from"]
        if from == nil {
            guard let stages else { throw .failedToParse("must specify 'from' field for a $lookup") }
            try Pipeline.requireDocuments(in: stages, of: "$lookup")
        }
        guard (texts["localField"] == nil) == (texts["foreignField"] == nil) else {
            throw .failedToParse("$lookup requires both or neither of 'localField' and 'foreignField' to be specified")
        }
        guard texts["localField"] != nil || stages != nil else {
            throw .failedToParse(
                "$lookup requires either 'pipeline' or both 'localField' and 'foreignField' to be specified")
        }
        self.name = try FieldPath(checking: name)
        if let local = texts["localField"], let foreign = texts["foreignField"] {
            equality = (try FieldPath(checking: local), try FieldPath(checking: foreign))
        } else {
            equality = nil
        }
        self.variables = variables
        pipeline =
            if let stages {
                try Pipeline(
                    stages, variables: outer + variables.map(\.name), depth: depth + 1,
                    constants: .comparing(by: collation), hasCollection: from != nil)
            } else {
                nil
            }
        guard pipeline?.output == nil else {
            throw .location(51047, "$out or $merge is not allowed within a $lookup's sub-pipeline")
        }
    }

    fileprivate typealias Comparison = (field: FieldPath, name: String, value: Expression)

    /// The comparisons like `{ $expr: { $eq: ["$field", "$$variable"] } }` in the filter that the pipeline begins with.
    fileprivate var comparisons: [Comparison] {
        guard case .match(let matcher)? = pipeline?.stages.first else { return [] }
        let nodes = if case .all(let nodes) = matcher.root { nodes } else { [matcher.root] }
        let tests = nodes.flatMap { node -> [Expression] in
            guard case .expression(let expression) = node else { return [] }
            return if case .and(let parts) = expression { parts } else { [expression] }
        }
        let mirrors = ["$eq": "$eq", "$lt": "$gt", "$lte": "$gte", "$gt": "$lt", "$gte": "$lte"]
        var found: [Comparison] = []
        for case .call(let function, let operands) in tests {
            guard let mirror = mirrors[function.name] else { continue }
            for (left, name, right) in [(operands[0], function.name, operands[1]), (operands[1], mirror, operands[0])] {
                guard case .field(let field) = left, case .variable = right, !right.readsDocument else { continue }
                found.append((field, name, right))
            }
        }
        return found
    }

    /// Whether the query depends on the outer document. Otherwise the server runs it once, and caches its results.
    fileprivate var isCorrelated: Bool {
        equality != nil || !variables.isEmpty && (try? Matcher(pipeline?.leadingFilter ?? [:])) == nil
    }

    fileprivate func query(for document: BSONDocument, _ constants: ExpressionConstants) throws(CommandError)
        -> JoinQuery
    {
        var conditions: [BSONValue] = []
        if let (local, foreign) = equality {
            let values = local.joinValues(in: .document(document))
            conditions.append([foreign.text: ["$in": .array(values.isEmpty ? [.null] : values)]])
        }
        for (field, name, value) in comparisons {
            if let value = try value.evaluate([:], constants) { conditions.append([field.text: [name: value]]) }
        }
        return JoinQuery(conditions, pipeline: pipeline, constants)
    }
}

/// Runs `$lookup`. Reads the foreign collection only once.
final class LookupRun: StageRun {
    private let stage: LookupStage
    private let environment: PipelineEnvironment
    /// Only documents with this value can match, so that the run needs to examine no others.
    private let comparison: LookupStage.Comparison?
    private let isCorrelated: Bool
    private var observer: JoinQuery.Observer?
    private var foreign: [BSONDocument]?
    private var places: [KeyString: [Int]] = [:]

    init(_ stage: LookupStage, _ environment: PipelineEnvironment) {
        self.stage = stage
        comparison = stage.equality == nil ? stage.comparisons.first { $0.name == "$eq" } : nil
        isCorrelated = stage.isCorrelated
        if let from = stage.from { observer = environment.observeJoin?(from, stage.kind) }
        self.environment = environment
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        var inner = environment
        if stage.pipeline != nil {
            let scope = ExpressionScope(document, environment.constants)
            for variable in stage.variables {
                try inner.constants.set(variable.name, to: try variable.value.evaluate(scope))
            }
        }
        var pipeline = stage.pipeline
        if stage.from == nil, var first = pipeline {
            // The documents can depend on the variables, so they are computed for each document.
            first.stages = [first.stages[0]]
            pipeline = pipeline?.droppingFirst()
            places = [:]
            let documents = try first.results(of: [], inner)
            try environment.budget.releasing { () throws(CommandError) in try index(documents) }
        }
        var found = try candidates(for: document, inner.constants)
        observer? { () throws(CommandError) in try stage.query(for: document, inner.constants) }
        if !isCorrelated { observer = nil }
        if let pipeline {
            try environment.budget.hold(inner.constants.variables)
            found = try pipeline.results(of: found, inner)
            environment.budget.release(StepBudget.entryBytes + inner.constants.variables.bytes.count)
        }
        environment.budget.spend(found.count / 8)
        return try next(try DocumentStage.set(stage.name, to: .array(found.map(BSONValue.document)), in: document))
    }

    private func candidates(
        for document: BSONDocument, _ constants: ExpressionConstants
    ) throws(CommandError) -> [BSONDocument] {
        let all = try loaded()
        if let comparison {
            let value = try comparison.value.evaluate([:], constants)
            return (places[key(value)] ?? []).map { all[$0] }
        }
        guard let (local, _) = stage.equality else { return all }
        var matched: Set<Int> = []
        let values = local.joinValues(in: .document(document))
        for value in values.isEmpty ? [.null] : values {
            environment.budget.spend(1)
            let found = places[KeyString(constants.collation.key(value))] ?? []
            if !matched.isEmpty { try WorkMeter.charge(found.count / 32) }
            for place in found { matched.insert(place) }
        }
        try environment.budget.check()
        return matched.sorted().map { all[$0] }
    }

    /// The index key of a value. Missing, undefined and null share a key; the pipeline's filter tells them apart later.
    private func key(_ value: BSONValue?) -> KeyString {
        KeyString(environment.constants.collation.key(value.isNullish ? .null : value ?? .null))
    }

    private func loaded() throws(CommandError) -> [BSONDocument] {
        if foreign == nil, let from = stage.from { try index(try environment.read(from)) }
        return foreign ?? []
    }

    /// Keeps the foreign documents, indexed by the field that is compared if there is one.
    private func index(_ documents: [BSONDocument]) throws(CommandError) {
        if let (_, foreignPath) = stage.equality {
            for (index, document) in documents.enumerated() {
                try places.add(index, at: foreignPath, of: document, environment)
            }
        } else if let comparison {
            for (index, document) in documents.enumerated() {
                let key = key(comparison.field.value(in: document))
                try environment.budget.hold(key)
                places[key, default: []].append(index)
            }
        }
        foreign = documents
    }
}

extension [KeyString: [Int]] {
    /// Lists a document's index under each of its values at a path.
    mutating func add(
        _ index: Int, at path: FieldPath, of document: BSONDocument, _ environment: PipelineEnvironment
    ) throws(CommandError) {
        var keys: [KeyString] = []
        _ = path.visit(document, leaf: .expanded) { element in
            keys.append(KeyString(environment.constants.collation.key(element.value ?? .null)))
            return false
        }
        for key in keys where self[key]?.last != index {
            try environment.budget.hold(key)
            self[key, default: []].append(index)
        }
    }
}

extension FieldPath {
    /// The values that `$lookup` compares: an array's elements instead of the array, and nothing for a missing field.
    fileprivate func joinValues(in value: BSONValue?, from index: Int = 0) -> [BSONValue] {
        guard let value else { return [] }
        guard index < parts.count else { return value.array ?? [value] }
        switch value {
        case .document(let document): return joinValues(in: document[parts[index]], from: index + 1)
        case .array(let elements):
            var values = elements.filter { $0.document != nil }.flatMap { joinValues(in: $0, from: index) }
            if let position = Self.arrayIndex(parts[index]), position < elements.count {
                values += joinValues(in: elements[position], from: index + 1)
            }
            return values
        default: return []
        }
    }
}
