package import BSON
package import QueryLanguage

/// Handles drivers' change streams when a cluster is restored from an earlier copy.
///
/// Their positions may be later than the copy's cluster time. A driver that lost its cursor would resume there and miss
/// events.
extension Cluster {
    /// Keeps the streams of the replaced cluster open. They continue with the next write.
    mutating func adoptChangeStreams(of replaced: Cluster) {
        // No client waits for these getMores any more, and they would consume events.
        for operation in awaitedBatches.operations { endAwaitedBatch(operation) }
        for entry in replaced.cursors.open {
            if let cursor = adopted(entry) { cursors.insert(cursor.entry(at: now)) }
        }
    }

    /// The reply to a getMore that was waiting in the replaced cluster; nil unless it reads a change stream.
    package mutating func emptyBatch(for operation: OperationID, of replaced: Cluster) -> BSONDocument? {
        guard let id = replaced.awaitedBatches.cursorID(of: operation),
            let entry = replaced.cursors.open.first(where: { $0.id == id }), let cursor = adopted(entry)
        else { return nil }
        return reply(TailBatch(maxCount: 0), as: "nextBatch", of: cursor)
    }

    /// An error if the command resumes a change stream at a time that this cluster has not reached.
    package func errorForResumingInFuture(_ command: BSONDocument) -> CommandError? {
        guard command.firstKey == "aggregate",
            let options = command["pipeline"]?.array?.first?.document?[ChangeStreamOptions.stage]?.document,
            let given = (options["resumeAfter"] ?? options["startAfter"])?.document,
            let token = try? ResumeToken(given), token > ResumeToken.after(clock.latest)
        else { return nil }
        return CommandError.changeStreamFatal(
            "cannot resume stream; the resume token is from a state that was discarded by restore.")
    }

    private func adopted(_ entry: OpenCursor) -> TailCursor? {
        guard case .tail(.changes(var stream)) = entry.origin, isReachable(stream.node) else { return nil }
        stream.position = .after(clock.latest)
        // The next read selects members again.
        stream.sources = []
        return TailCursor(id: entry.id, namespace: entry.namespace, hasNoTimeout: false, tail: .changes(stream))
    }
}
