import Foundation
import LabEngine
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import Storage

@Suite("Learners who type at the same time wait for each other, and none is refused")
struct ManyWritersTests {
    @Test func all() throws {
        let folder = try temporaryFolder()
        let errors = Mutex<[String]>([])
        let (learners, inputs) = (20, 5)
        DispatchQueue.concurrentPerform(iterations: learners) { number in
            do {
                // Each opens the file separately, as another process would.
                let store = try TestStore.open(folder: folder)
                let attempt = try store.begin(
                    Samples.header(learner: "learner \(number)"), texts: Samples.texts, clock: 1)
                for n in 1...inputs {
                    try store.append(Samples.line(n), after: n == 1 ? nil : Samples.line(n - 1), to: attempt)
                }
            } catch {
                errors.withLock { $0.append("\(error)") }
            }
        }
        #expect(errors.withLock { $0 } == [])
        let store = try TestStore.open(folder: folder)
        #expect(try store.summaries().map(\.inputs) == Array(repeating: inputs, count: learners))
    }
}
