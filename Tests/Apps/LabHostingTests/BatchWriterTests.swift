import Dispatch
import Storage
import Synchronization
import Testing

@testable import LabHosting

@Suite struct BatchWriterTests {
    @Test("A batch is not repeated item by item while the database is unreachable")
    func unreachable() async {
        let error = ProgressError.unreachable(store: "db", detail: "down", outcome: .inputUnconfirmed)
        let sent = Mutex<[Int]>([])
        let writer = BatchWriter<Int> { items in
            sent.withLock { $0 += items }
            // The others arrive meanwhile, and share the next transaction.
            _ = DispatchSemaphore(value: 0).wait(timeout: .now() + .milliseconds(100))
            return .failure(error)
        }
        await withTaskGroup(of: Void.self) { group in
            for item in 0..<20 { group.addTask { #expect(await writer.save(item) == error) } }
        }
        #expect(sent.withLock { $0.sorted() } == Array(0..<20))
    }
}
