/// What `measureRequest` counts, and what a budget can limit.
package enum CostMeasure: String, Sendable, CaseIterable {
    case commands, shards, documentsRead, bytesRead, documentsWritten, bytesWritten
}
