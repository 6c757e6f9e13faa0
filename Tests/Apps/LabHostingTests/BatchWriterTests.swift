import Dispatch
import Storage
import Synchronization
import TestSupport
import Testing

@testable import LabHosting

@Suite struct BatchWriterTests {
    @Test("A batch is not repeated item by item while the database is unreachable")
    func unreachable() async {
        let error = StoreError.unreachable(store: "db", detail: "down", outcome: .inputUnconfirmed)
        let sent = Mutex<[Int]>([])
        let queued = DispatchGroup()
        queued.enter()
        let writer = BatchWriter<Int> { items in
            sent.withLock { $0 += items }
            // The others arrive meanwhile, and share the next transaction.
            _ = queued.wait(timeout: .now() + .seconds(testTimeoutSeconds))
            return .failure(error)
        }
        let saves = (0..<20).map { item in Task.immediate { await writer.save(item) } }
        queued.leave()
        for save in saves { #expect(await save.value == error) }
        #expect(sent.withLock { $0.sorted() } == Array(0..<20))
    }
}
