import Foundation
import Synchronization

/// The real time, as opposed to a sandbox's virtual time.
package enum WallTime {
    /// Tests set this, so that their results do not depend on how long they take.
    static let frozen: Mutex<Int64?> = Mutex(nil)
    /// Like `frozen`, for a test that lets days pass while other tests run.
    @TaskLocal static var ofTask: Int64?

    /// In seconds since 1970.
    package static func now() -> Int64 { ofTask ?? frozen.withLock { $0 } ?? Int64(Date().timeIntervalSince1970) }
}
