import Logging
package import Storage
import Synchronization

/// Tests whether the store can be read and written, and logs each change with its cause.
package final class StoreHealth: Sendable {
    private let reading: Probe<Result<Void, StoreError>>
    private let writing: Probe<Result<Void, StoreError>>
    private let wasDiskFull: @Sendable () -> Bool
    private let wasReadable = Atomic(true)
    private let lastFault = Mutex<StoreFault?>(nil)

    init(_ store: DataStore, workers: WorkerPool?) {
        reading = Probe(lifetime: .milliseconds(500)) {
            Result { () throws(StoreError) in _ = try store.serverAddress() }
        }
        writing = Probe(lifetime: .seconds(1), timeoutMs: 5_000) {
            Result { () throws(StoreError) in try store.checkWritable(waits: false) }
        }
        wasDiskFull = { store.wasDiskFull || (workers?.metrics.values[.fullDiskProcesses] ?? 0) > 0 }
    }

    func isReadable() async -> Bool {
        let cause: String? =
            switch await reading.value() {
            case .success?: nil
            case .failure(let error)?: error.description
            case nil: "timeout"
            }
        let isUp: Bool = cause == nil
        if wasReadable.exchange(isUp, ordering: .relaxed) != isUp {
            Logger.server.warning(
                isUp ? "The database is responding again." : "The database is not responding.",
                metadata: cause.map { ["cause": .string($0)] })
        }
        return isUp
    }

    /// Nil if work can be saved.
    @discardableResult
    package func fault() async -> StoreFault? {
        guard await isReadable() else { return .unreachable }
        let fault: StoreFault?
        var details: Logger.Metadata = [:]
        switch await writing.value() {
        case .success?: fault = wasDiskFull() ? StoreFault.diskFull : nil
        case .failure(let error)?:
            fault = StoreFault(error)
            details["cause"] = .string(error.description)
        case nil: fault = .blocked
        }
        let previous: StoreFault? = lastFault.withLock { exchange(&$0, with: fault) }
        if previous != fault {
            let message: String = fault.map { "Work cannot be saved: \($0.text)." } ?? "Work can be saved again."
            Logger.server.warning("\(message)", metadata: details)
        }
        return fault
    }
}
