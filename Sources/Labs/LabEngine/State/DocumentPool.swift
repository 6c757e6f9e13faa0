import BSON
import Synchronization

/// Interns documents, so that equal ones share memory, up to a size limit.
final class DocumentPool: Sendable {
    /// Hashes the bytes in one call, which is much faster than one by one.
    private struct Entry: Hashable {
        let document: BSONDocument

        func hash(into hasher: inout Hasher) {
            document.bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
        }
    }

    private struct State {
        var entries: Set<Entry> = []
        var bytes = 0
    }

    /// The pool for the labs' setup blocks, which insert mostly the same documents for every learner.
    static let setup = DocumentPool()

    /// The pool is emptied when it exceeds this size.
    private static let maxBytes = 128 << 20

    /// Smaller documents save too little to pay for the lookup.
    private static let minDocumentBytes = 1_024

    private let state = Mutex(State())

    func intern(_ document: BSONDocument) -> BSONDocument {
        guard document.bytes.count >= Self.minDocumentBytes else { return document }
        return state.withLock { state in
            if state.bytes > Self.maxBytes { state = State() }
            let (isNew, entry) = state.entries.insert(Entry(document: document))
            if isNew { state.bytes += document.bytes.count }
            return entry.document
        }
    }
}
