import Foundation

/// The size of a long seeded or exhaustive test: `full` with SHARDLAB_TEST_ALL=1, which `make test-all` sets.
package func sampled<Size>(_ sample: Size, full: Size) -> Size {
    ProcessInfo.processInfo.environment["SHARDLAB_TEST_ALL"] == "1" ? full : sample
}
