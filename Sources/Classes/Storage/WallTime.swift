import Foundation
import Synchronization

/// The real time, as opposed to a sandbox's virtual time.
package enum WallTime {
    /// Tests set this, so that their results do not depend on how long they take.
    static let frozen: Mutex<Int64?> = Mutex(nil)

    /// In seconds since 1970.
    package static func now() -> Int64 { frozen.withLock { $0 } ?? Int64(Date().timeIntervalSince1970) }
}
