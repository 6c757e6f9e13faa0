import Foundation
package import LabEngine
import Synchronization
import SystemIO

/// Tests several labs on all cores. The reports are in the order of the labs.
package enum LabTests {
    package static func run(_ editions: [LabEdition], options: LabTest.Options, showsProgress: Bool) -> [LabReport] {
        let tests = editions.map { LabTest($0, options: options) }
        let parts = tests.indices.flatMap { test in (0..<tests[test].partCount).map { (test: test, index: $0) } }
        let results = PartResults(count: parts.count)
        let progress = { @Sendable in "\(results.done) of \(parts.count) runs done" }
        ProgressLine.during(progress, isShown: showsProgress) {
            DispatchQueue.concurrentPerform(iterations: parts.count) { place in
                let part = parts[place]
                results.note(tests[part.test].results(ofPart: part.index), at: place)
            }
        }
        var left = results.all[...]
        return tests.map { test in
            defer { left = left.dropFirst(test.partCount) }
            return test.report(left.prefix(test.partCount).map { $0 ?? [] })
        }
    }

    /// The results of all parts; nil for those that are not done.
    private final class PartResults: Sendable {
        private let parts: Mutex<[[ProofResult]?]>

        init(count: Int) {
            parts = Mutex(Array(repeating: nil, count: count))
        }

        var all: [[ProofResult]?] { parts.withLock { $0 } }
        var done: Int { parts.withLock { $0.count { $0 != nil } } }

        func note(_ results: [ProofResult], at place: Int) {
            parts.withLock { $0[place] = results }
        }
    }
}
