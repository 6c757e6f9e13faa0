package import BSON

/// Receives a document. False means that the receiver needs no more.
package typealias StageOutput = (BSONDocument) throws(CommandError) -> Bool

/// The state of a stage during one run of a pipeline.
protocol StageRun: AnyObject {
    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool
    /// Passes on the documents that the stage has collected.
    func finish(to next: StageOutput) throws(CommandError) -> Bool
}

extension StageRun {
    func finish(to next: StageOutput) throws(CommandError) -> Bool { true }
}

/// One run of a pipeline: documents are pushed into the first stage, and results go to `output`.
package final class PipelineRun {
    private let stages: [any StageRun]
    private let output: StageOutput
    private let budget: StepBudget

    package init(_ pipeline: Pipeline, _ environment: PipelineEnvironment, output: @escaping StageOutput) {
        stages = pipeline.stages.compactMap { Self.run($0, environment) }
        self.output = output
        budget = environment.budget
    }

    /// False if the pipeline needs no more documents.
    package func push(_ document: BSONDocument) throws(CommandError) -> Bool { try push(document, into: 0) }

    /// Pushes a document that represents `count` documents. More than one need a leading `$group` with `countedFields`.
    package func push(_ document: BSONDocument, count: Int) throws(CommandError) -> Bool {
        guard count > 1, let group = stages.first as? GroupRun else { return try push(document) }
        try budget.take()
        try group.add(document, count: count)
        return true
    }

    private func push(_ document: BSONDocument, into index: Int) throws(CommandError) -> Bool {
        guard index < stages.count else { return try output(document) }
        try budget.take(examining: document)
        // Each stage of a long pipeline keeps its input while the next one works.
        let bytes = document.bytes.count > 16_384 ? document.bytes.count : 0
        if bytes > 0 { try budget.hold(bytes) }
        defer { if bytes > 0 { budget.release(bytes) } }
        return try stages[index].push(document) { document throws(CommandError) in
            try self.push(document, into: index + 1)
        }
    }

    package func finish() throws(CommandError) {
        for (index, stage) in stages.enumerated() {
            _ = try stage.finish { document throws(CommandError) in try self.push(document, into: index + 1) }
        }
    }

    private static func run(_ stage: Stage, _ environment: PipelineEnvironment) -> (any StageRun)? {
        switch stage {
        case .document(let stage): DocumentRun(stage, environment.constants)
        case .literal(let expression): LiteralRun(expression, environment.constants)
        case .match(let matcher): MatchRun(matcher, environment.constants)
        case .group(let stage): GroupRun(stage, environment)
        case .bucketAuto(let stage): BucketAutoRun(stage, environment)
        case .sort(let pattern): SortRun(pattern, environment)
        case .limit(let count): LimitRun(count)
        case .skip(let count): SkipRun(count)
        case .unwind(let stage): UnwindRun(stage)
        case .lookup(let stage): LookupRun(stage, environment)
        case .graphLookup(let stage): GraphLookupRun(stage, environment)
        case .unionWith(let name, let pipeline): UnionRun(name, pipeline, environment)
        case .facet(let facets): FacetRun(facets, environment)
        case .sample(let count): SampleRun(count, environment)
        case .out, .merge: nil
        }
    }
}
