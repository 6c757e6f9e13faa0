import Testing

@testable import LabHosting

@Suite("AsyncLock")
struct AsyncLockTests {
    @Test("Waiters get the lock in order, and one too many is turned away")
    func order() async {
        let lock = AsyncLock()
        #expect(await lock.acquire())
        #expect(!lock.tryAcquire())
        let order = Order()
        // Each of these tasks is waiting when the next one starts.
        let tasks = (1...AsyncLock.maxWaiters).map { number in
            Task.immediate {
                #expect(await lock.acquire())
                await order.append(number)
                lock.release()
            }
        }
        #expect(await !lock.acquire())
        lock.release()
        for task in tasks { await task.value }
        #expect(await order.numbers == Array(1...AsyncLock.maxWaiters))
        #expect(lock.tryAcquire())
    }
}

private actor Order {
    private(set) var numbers: [Int] = []

    func append(_ number: Int) { numbers.append(number) }
}
