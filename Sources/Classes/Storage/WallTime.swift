import Foundation

/// The real time, as opposed to a sandbox's virtual time.
package enum WallTime {
    /// In seconds since 1970.
    package static func now() -> Int64 { Int64(Date().timeIntervalSince1970) }
}
