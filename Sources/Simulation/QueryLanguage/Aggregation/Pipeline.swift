package import BSON
import SimKernel

/// An aggregation pipeline, parsed once.
package struct Pipeline: Sendable {
    package internal(set) var stages: [Stage]
    /// The names that a command's `let` and outer pipelines define.
    let variables: [String]

    /// Nesting of pipelines in `$lookup` and `$facet`, as the server's `internalMaxSubPipelineViewDepth`.
    private static let depthLimit = 20
    /// As the server's `internalPipelineLengthLimit`.
    private static let lengthLimit = 1_000
    /// Stages that one document passes through in nested pipelines. Each takes space on the stack.
    private static let pathLimit = 2_500

    /// Throws the server's error for an invalid pipeline, such as one with `$out` or `$merge` before the end.
    ///
    /// - Parameter hasCollection: False if its input is its own `$documents` stage.
    package init(
        _ stages: [BSONValue], variables: [String] = [], depth: Int = 0, constants: ExpressionConstants = .none,
        hasCollection: Bool = true
    ) throws(CommandError) {
        guard depth <= Self.depthLimit else {
            throw .location(40602, "Maximum number of nested sub-pipelines exceeded. Limit is \(Self.depthLimit)")
        }
        guard stages.count <= Self.lengthLimit else {
            throw .location(7_749_501, "Pipeline length must be no longer than \(Self.lengthLimit) stages")
        }
        self.stages = []
        self.variables = variables
        for (index, value) in stages.enumerated() {
            let parsed = try StageParser.parse(value, variables: variables, depth: depth, constants: constants)
            if parsed.contains(where: \.isOutput), index < stages.count - 1 {
                throw .location(
                    40601, "\(value.document?.first?.key ?? "$out") can only be the final stage in the pipeline")
            }
            if case .literal? = parsed.first {
                guard index == 0 else {
                    throw .location(40602, "$documents is only valid as the first stage in a pipeline")
                }
                guard !hasCollection else {
                    throw .invalidNamespace("'$documents' can only be run with {aggregate: 1}")
                }
            }
            self.stages += parsed
        }
        guard pathLength <= Self.pathLimit else {
            throw .overflow("Nested pipelines must be no longer than \(Self.pathLimit) stages in total")
        }
        do throws(CommandError) {
            for stage in self.stages { try stage.computeConstants() }
        } catch {
            throw error.inside("Failed to optimize pipeline")
        }
    }

    package static func startsWithDocuments(_ stages: [BSONValue]) -> Bool {
        stages.first?.document?.firstKey == "$documents"
    }

    /// Checks the pipeline of a `$lookup` or `$unionWith` that names no collection.
    static func requireDocuments(in stages: [BSONValue], of stage: String) throws(CommandError) {
        guard startsWithDocuments(stages) else {
            throw .failedToParse(
                "\(stage) stage without explicit collection must have a pipeline with $documents as first stage")
        }
    }

    private var pathLength: Int {
        var inner = 0
        for stage in stages {
            switch stage {
            case .lookup(let lookup): inner = max(inner, lookup.pipeline?.pathLength ?? 0)
            case .unionWith(_, let pipeline): inner = max(inner, pipeline.pathLength)
            case .facet(let facets): for facet in facets { inner = max(inner, facet.pipeline.pathLength) }
            default: break
            }
        }
        return stages.count + inner
    }

    /// The stage that writes the results, if there is one.
    package var output: Stage? { stages.last.flatMap { $0.isOutput ? $0 : nil } }

    /// The name of the output stage, if there is one.
    package var outputName: String? {
        switch output {
        case .out: "$out"
        case .merge: "$merge"
        default: nil
        }
    }

    var leadingFilterCount: Int { stages.prefix { if case .match = $0 { true } else { false } }.count }

    /// The leading `$match` stages joined into one filter, for routing and indexes; empty if there are none.
    package var leadingFilter: BSONDocument {
        var filters: [BSONDocument] = []
        for case .match(let matcher) in stages.prefix(leadingFilterCount) {
            filters.append(matcher.filter)
        }
        switch filters.count {
        case 0: return [:]
        case 1: return filters[0]
        default: return ["$and": .array(filters.map(BSONValue.document))]
        }
    }

    package func leadingMatcher(_ constants: ExpressionConstants) throws(CommandError) -> Matcher {
        try Matcher(leadingFilter, variables: variables, constants: constants)
    }

    /// The stages after the leading filters.
    package var afterLeadingFilter: Pipeline { droppingFirst(leadingFilterCount) }

    /// Whether no `$limit` can end the input early.
    package var readsAllInput: Bool {
        for stage in stages {
            switch stage {
            case .limit: return false
            case .group, .bucketAuto, .sort, .facet, .sample: return true
            default: continue
            }
        }
        return true
    }

    /// Refuses an input in advance that the first stage would have to collect, and cannot.
    package func requireMemory(documents: Int, bytes: Int64, _ budget: StepBudget) throws(CommandError) {
        switch stages.first {
        case .sort? where bytes > SortRun.memoryLimit: throw SortRun.tooLarge
        case .facet?: try budget.requireMemory(documents: documents, bytes: bytes)
        default: break
        }
    }

    package func droppingFirst(_ count: Int = 1) -> Pipeline {
        var rest = self
        rest.stages = Array(stages.dropFirst(count))
        return rest
    }

    func prefix(_ count: Int) -> Pipeline {
        var start = self
        start.stages = Array(stages.prefix(count))
        return start
    }

    /// This pipeline on the results of another, such as that of a view.
    package func following(_ first: Pipeline) throws(CommandError) -> Pipeline {
        var whole = self
        whole.stages = first.stages + stages
        return try whole.optimised()
    }

    /// The pipeline's results for the given documents.
    package func results(of documents: [BSONDocument], _ environment: PipelineEnvironment) throws(CommandError)
        -> [BSONDocument]
    {
        var results: [BSONDocument] = []
        let run = PipelineRun(self, environment) { document throws(CommandError) in
            try environment.budget.hold(document)
            results.append(document)
            return true
        }
        try WorkMeter.charge(stages.count / 4)
        try environment.budget.releasing { () throws(CommandError) in
            for document in documents {
                guard try run.push(document) else { break }
            }
            try run.finish()
        }
        return results
    }
}
