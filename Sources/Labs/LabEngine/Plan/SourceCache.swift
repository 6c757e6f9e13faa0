import Synchronization

/// Lets all attempts share what is derived from the same code of a lab.
final class SourceCache<Value: Sendable>: Sendable {
    /// The cache is emptied when its sources exceed this size.
    private static var maxBytes: Int { 2 << 20 }

    private let state: Mutex<(entries: [String: (source: String, value: Value)], bytes: Int)> = Mutex(([:], 0))

    func value<Failure>(for source: String, derive: (String) throws(Failure) -> Value) throws(Failure) -> Value {
        // Equal strings can differ in their bytes.
        if let known = state.withLock({ $0.entries[source] }), known.source.utf8.elementsEqual(source.utf8) {
            return known.value
        }
        let value = try derive(source)
        state.withLock { state in
            if state.bytes > Self.maxBytes { state = ([:], 0) }
            state.entries[source] = (source, value)
            state.bytes += source.utf8.count
        }
        return value
    }
}
