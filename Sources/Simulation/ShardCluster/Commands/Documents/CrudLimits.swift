/// Limits of the commands that read and write documents.
package enum CrudLimits {
    /// maxWriteBatchSize of hello.
    package static let batch = 100_000
    /// Generated documents that one update or delete may materialise.
    package static let materialised = 10_000
    /// Generated documents that an index build or a resharding may materialise on each shard.
    static let materialisedForIndex = 100_000
    /// The most documents that the cluster may store individually after a load that cannot use generated documents.
    package static let loadedDocuments: Int64 = 1_000_000
    /// The same limit in bytes, as the model counts them.
    package static let loadedBytes: Int64 = 512 << 20
    /// The server's default size of a first batch.
    static let firstBatch = 101
    /// Bytes of a batch: the server's `maxBSONObjectSize`.
    static let batchBytes = 16 * 1024 * 1024
    /// Bytes that all open cursors may keep; beyond that the least recently used ones are closed.
    static let openCursorBytes = 128 << 20
    /// Bytes charged to a cursor besides its results: its query, and the parts of the collection that later writes
    /// copy.
    static let cursorOverheadBytes = 8 << 10
    /// Events or documents that one batch of a change stream or a tailable cursor examines.
    static let examinedByTail = 100_000
    /// The server's `cursorTimeoutMillis`, in microseconds.
    static let cursorIdle: Int64 = 600_000_000
    /// Bytes of results that an aggregation may buffer for a cursor.
    static let cursorBytes = 104_857_600
}
