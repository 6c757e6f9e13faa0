import Dispatch
import Synchronization

extension Array where Element: Sendable {
    /// Like `map`, on all cores.
    func concurrentMap<Value: Sendable>(_ body: @Sendable (Element) throws -> Value) throws -> [Value] {
        let results = Mutex<[Result<Value, any Error>?]>(map { _ in nil })
        DispatchQueue.concurrentPerform(iterations: count) { index in
            let result = Result { try body(self[index]) }
            results.withLock { $0[index] = result }
        }
        return try results.withLock { $0 }.compactMap { try $0?.get() }
    }
}
