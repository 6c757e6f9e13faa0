import Foundation
import LabEngine
import Storage
import TestSupport
import Testing

@Suite("One run per attempt")
struct AttemptLockTests {
    @Test("A second run is told who has the lock, and gets it after the first has ended")
    func second() throws {
        let folder = try temporaryFolder()
        let attempt = SavedAttempt(id: 4, header: Samples.header(), began: 0)
        var first: AttemptLock? = try AttemptLock(attempt: attempt, folder: folder)
        let holder = "process \(ProcessInfo.processInfo.processIdentifier)"
        #expect(throws: StoreError.attemptTaken(lab: "scale-out/overview", holder: holder)) {
            _ = try AttemptLock(attempt: attempt, folder: folder)
        }
        let other = SavedAttempt(id: 5, header: Samples.header(learner: "bob"), began: 0)
        _ = try AttemptLock(attempt: other, folder: folder)
        #expect(first != nil)
        first = nil
        _ = try AttemptLock(attempt: attempt, folder: folder)
    }
}
