import Foundation
package import LabEngine
import LabFormat
import LabLibrary
import Synchronization

/// Tests several labs on all cores.
package final class LabTests: Sendable {
    private let tests: [LabTest]
    private let runs: [(test: Int, part: Int)]
    /// Nil for the runs that have not finished.
    private let results: Mutex<[[ProofResult]?]>

    package init(_ labs: [LogicTexts], options: LabTest.Options) throws(AuthoringError) {
        let tests = try labs.map { texts throws(AuthoringError) in
            let edition = try fromLibrary(PlayableLab.edition(texts))
            if let step = options.step, step > edition.lab.steps.count {
                throw .noSuchStep(step, lab: edition.lab.id, stepCount: edition.lab.steps.count)
            }
            return LabTest(edition, options: options)
        }
        self.tests = tests
        runs = tests.indices.flatMap { test in (0..<tests[test].allPartCount).map { (test: test, part: $0) } }
        results = Mutex(Array(repeating: nil, count: runs.count))
    }

    /// Can be read from another thread during `run`.
    package var progress: (finished: Int, total: Int) { (results.withLock { $0.count { $0 != nil } }, runs.count) }

    /// The reports are in the order of the labs.
    package func run() -> [LabReport] {
        DispatchQueue.concurrentPerform(iterations: runs.count) { index in
            let found = tests[runs[index].test].allResults(ofPart: runs[index].part)
            results.withLock { $0[index] = found }
        }
        var remaining = results.withLock { $0 }[...]
        return tests.map { test in
            defer { remaining = remaining.dropFirst(test.allPartCount) }
            return test.report(remaining.prefix(test.allPartCount).map { $0 ?? [] })
        }
    }
}

/// A strict test has one more part, which needs the scenes and so is not in the engine.
extension LabTest {
    fileprivate var allPartCount: Int { partCount + (options.isStrict ? 1 : 0) }

    fileprivate func allResults(ofPart index: Int) -> [ProofResult] {
        index < partCount ? results(ofPart: index) : PresentationTest(test: self).results()
    }
}
