/// Stages that read something other than a collection's documents. They must come first.
///
/// The cluster produces their documents before the pipeline runs.
package enum SourceStage: String, Sendable, CaseIterable {
    case currentOperations = "$currentOp"
    case dataDistribution = "$shardedDataDistribution"
    case collectionStatistics = "$collStats"
    case indexStatistics = "$indexStats"
    case localSessions = "$listLocalSessions"
    case sampledQueries = "$listSampledQueries"
}
