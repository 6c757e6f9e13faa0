import Synchronization

/// One value that the pages of an open attempt share. Its lab, seed and mode cannot change while it is open.
package final class PageCache: Sendable {
    private let stored = Mutex<(any Sendable)?>(nil)

    package func value<Value: Sendable>(where isValid: (Value) -> Bool, make: () -> Value) -> Value {
        if let known = stored.withLock({ $0 }) as? Value, isValid(known) { return known }
        let value = make()
        stored.withLock { $0 = value }
        return value
    }
}
