import Foundation
package import LabEngine
import LabFormat
package import LabLibrary
import Synchronization
import SystemIO

/// Tests several labs on all cores.
package final class LabTests: Sendable {
    private let tests: [LabTest]
    /// For each lab, its report if it cannot be read, and nil if it is among `tests`.
    private let untested: [LabReport?]
    private let runs: [(test: Int, part: Int)]
    /// Nil for the runs that have not finished.
    private let results: Mutex<[[ProofResult]?]>

    /// A lab that cannot be read gets a failed report, with the errors that lint finds when it searches `library`.
    package init(_ labs: [LabPaths.Found], in library: LabSearchPath?, options: LabTest.Options) throws(AuthoringError)
    {
        var tests: [LabTest] = []
        var untested: [LabReport?] = []
        for lab in labs {
            let edition: LabEdition
            do throws(PlainError) {
                edition = try PlayableLab.edition(lab.texts.get())
            } catch {
                untested.append(LabReport(unreadable: lab.path, error: error, in: library))
                continue
            }
            if let step = options.step, step > edition.lab.steps.count {
                throw .noSuchStep(step, lab: edition.lab.id, stepCount: edition.lab.steps.count)
            }
            do throws(PlainError) {
                if let id = options.caseID { _ = try edition.lab.seed(ofOption: id) }
            } catch {
                throw .library(error)
            }
            tests.append(LabTest(edition, options: options))
            untested.append(nil)
        }
        self.tests = tests
        self.untested = untested
        runs = tests.indices.flatMap { test in (0..<tests[test].allPartCount).map { (test: test, part: $0) } }
        results = Mutex(Array(repeating: nil, count: runs.count))
    }

    package convenience init(_ labs: [LogicTexts], options: LabTest.Options) throws(AuthoringError) {
        try self.init(labs.map { ($0.path, .success($0)) }, in: nil, options: options)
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
        let reports = tests.map { test in
            defer { remaining = remaining.dropFirst(test.allPartCount) }
            return test.report(remaining.prefix(test.allPartCount).map { $0 ?? [] })
        }
        var tested = reports.makeIterator()
        return untested.compactMap { $0 ?? tested.next() }
    }
}

/// A strict test has one more part for each case, which needs the scenes and so is not in the engine.
extension LabTest {
    fileprivate var allPartCount: Int { partCount + (options.isStrict ? learners.count : 0) }

    fileprivate func allResults(ofPart index: Int) -> [ProofResult] {
        guard index >= partCount else { return results(ofPart: index) }
        return PresentationTest(test: self, caseIndex: index - partCount).results()
    }
}
