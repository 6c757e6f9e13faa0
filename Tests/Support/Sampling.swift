import Foundation
package import Testing

/// The size of a long seeded or exhaustive test: `full` with SHARDLAB_TEST_ALL=1, which `make test-all` sets.
package func sampled<Size>(_ sample: Size, full: Size) -> Size {
    ProcessInfo.processInfo.environment["SHARDLAB_TEST_ALL"] == "1" ? full : sample
}

/// Every `stride`th element, or all of them in `make test-all`.
package func sampled<Element>(every stride: Int, of all: [Element]) -> [Element] {
    sampled(all.indices.filter { $0 % stride == 0 }.map { all[$0] }, full: all)
}

extension Trait where Self == ConditionTrait {
    /// Keeps a test out of the gate.
    package static var slow: Self { .enabled(if: sampled(false, full: true), "Only `make test-all` runs slow tests.") }
}
