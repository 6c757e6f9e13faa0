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

    /// A comparison like `{ $expr: { $eq: ["$field", "$$variable"] } }` in the filters that the pipeline begins with.
    fileprivate var comparison: FieldComparison? {
        guard let pipeline else { return nil }
        for case .match(let matcher) in pipeline.stages.prefix(pipeline.leadingFilterCount) {
            for case .expression(let expression) in matcher.root.conjuncts {
                let tests = if case .and(let parts) = expression { parts } else { [expression] }
                if let found = tests.compactMap(FieldComparison.init).first(where: { $0.name == "$eq" }) {
                    return found
                }
            }
        }
        return nil
    }

    /// The number of leading stages whose results are the same for all documents, so that the server runs them only
    /// once. Nil if each document needs a query.
    fileprivate var cachedStageCount: Int? {
        guard equality == nil, let pipeline else { return nil }
        let names = variables.map(\.name)
        guard let count = pipeline.stages.firstIndex(where: { $0.varies(with: names) }) else {
            return pipeline.stages.count
        }
        return count == 0 || count < pipeline.leadingFilterCount ? nil : count
    }
}

/// Runs `$lookup`, with a query for each document.
final class LookupRun: StageRun {
    private let stage: LookupStage
    private let environment: PipelineEnvironment
    private let collection: (any JoinedCollection)?
    /// Only documents with this value can match.
    private let comparison: FieldComparison?
    private let cachedStageCount: Int?
    /// All documents of the collection, or the results of the cached stages, once they have been read.
    private var foreign: [BSONDocument]?
    private var places: [KeyString: [Int]] = [:]

    init(_ stage: LookupStage, _ environment: PipelineEnvironment) {
        self.stage = stage
        self.environment = environment
        collection = stage.from.flatMap { environment.join?($0, stage.kind) }
        cachedStageCount = stage.cachedStageCount
        comparison = stage.equality == nil ? stage.comparison : nil
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        var inner = environment
        if stage.pipeline != nil {
            let scope = ExpressionScope(document, environment.constants)
            for variable in stage.variables {
                try inner.constants.set(variable.name, to: try variable.value.evaluate(scope))
            }
        }
        try readIfDue(inner)
        let found = try environment.budget.releasing { () throws(CommandError) in
            try environment.budget.hold(inner.constants.variables)
            return try results(for: document, inner)
        }
        environment.budget.spend(found.count / 8)
        return try next(try DocumentStage.set(stage.name, to: .array(found.map(BSONValue.document)), in: document))
    }

    /// Reads the documents that take the place of further queries.
    private func readIfDue(_ inner: PipelineEnvironment) throws(CommandError) {
        guard foreign == nil, let collection else { return }
        if let cachedStageCount {
            foreign = try collection.results(of: JoinQuery(pipeline: stage.pipeline?.prefix(cachedStageCount), inner))
        } else if stage.equality != nil || comparison != nil, collection.isWorthReading {
            try index(try collection.allDocuments(environment.budget))
        }
    }

    private func results(for document: BSONDocument, _ inner: PipelineEnvironment) throws(CommandError)
        -> [BSONDocument]
    {
        guard let collection else {
            guard stage.from == nil, let pipeline = stage.pipeline else { return [] }
            // The results of `$documents` can depend on the variables, so they are computed for each document.
            places = [:]
            try index(try pipeline.prefix(1).results(of: [], inner))
            return try pipeline.droppingFirst().results(of: candidates(for: document, inner.constants), inner)
        }
        guard let foreign else { return try collection.results(of: query(for: document, inner)) }
        if let cachedStageCount, let rest = stage.pipeline?.droppingFirst(cachedStageCount) {
            return try rest.results(of: foreign, inner)
        }
        collection.countSaved { () throws(CommandError) in try query(for: document, inner) }
        let found = try candidates(for: document, inner.constants)
        return try stage.pipeline?.results(of: found, inner) ?? found
    }

    private func query(for document: BSONDocument, _ inner: PipelineEnvironment) throws(CommandError) -> JoinQuery {
        let filter = stage.equality.map { $0.foreign.filter(equalToAnyOf: $0.local.joinValues(of: document)) }
        return try JoinQuery(filter: filter, pipeline: stage.pipeline, inner)
    }

    private func candidates(
        for document: BSONDocument, _ constants: ExpressionConstants
    ) throws(CommandError) -> [BSONDocument] {
        let all = foreign ?? []
        if let comparison {
            // If the operand fails, the pipeline reports that, unless another condition guards it.
            do { return (places[key(try comparison.operand.evaluate([:], constants))] ?? []).map { all[$0] } } catch {
                return all
            }
        }
        guard let (local, _) = stage.equality else { return all }
        var matched: Set<Int> = []
        for value in local.joinValues(of: document) {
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
    /// The values that `$lookup` compares: an array's elements instead of the array, and null if there are none.
    fileprivate func joinValues(of document: BSONDocument) -> [BSONValue] {
        let values = joinValues(in: .document(document))
        return values.isEmpty ? [.null] : values
    }

    private func joinValues(in value: BSONValue?, from index: Int = 0) -> [BSONValue] {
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
