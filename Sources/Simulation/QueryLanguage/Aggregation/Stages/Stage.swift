import BSON

/// A stage of a pipeline.
package indirect enum Stage: Sendable {
    case document(DocumentStage)
    /// `$documents`, which replaces the collection as the pipeline's input.
    case literal(Expression)
    case match(Matcher)
    case group(GroupStage)
    case bucketAuto(BucketAutoStage)
    case sort(SortPattern)
    case limit(Int)
    case skip(Int)
    case unwind(UnwindStage)
    case lookup(LookupStage)
    case graphLookup(GraphLookupStage)
    case unionWith(collection: String?, Pipeline)
    case facet([(name: String, pipeline: Pipeline)])
    case sample(Int)
    case out(OutStage)
    case merge(MergeStage)

    /// Whether it writes; such a stage must be the last one.
    var isOutput: Bool {
        switch self {
        case .out, .merge: true
        default: false
        }
    }
}
