import Classroom
import Foundation
import Grading
import LabEngine
import LabFormat
import LabLibrary
import Storage
import SystemIO

extension Benchmark {
    /// Verifies a class, and then looks for signs of copying as the Verify page does.
    static let copying = Benchmark.onReleasedLabs(name: "copying") { (library: LabSearchPath) in
        let (count, lab, learnersPerCopy) = (1_000, "scale-out/overview", 50)
        let folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(getpid())")
        defer { try? FileManager.default.removeItem(at: folder) }
        let classes = ClassStore(try DataStore(folder: folder))
        let labClass = try classes.addClass(named: "Bench", clock: 0)
        try classes.assign([lab: Assignment()], to: labClass)
        try addSolvedAttempts(count, at: library.texts(of: lab), to: labClass, classes) { learner in
            let author = learner % learnersPerCopy == 1 ? learner - 1 : learner
            // Commands that differ only in their numbers would not be unusual.
            let field = String(author, radix: 2).replacing("0", with: "a").replacing("1", with: "b")
            return (0..<20).map { .command("db.notes.findOne({ \($0 < 10 ? field : "page"): \($0) })") }
        }
        try classes.queueVerification(
            of: classes.attempts(in: labClass.id).map(\.attempt.id), in: labClass.id, clock: 0)
        let verifying = try Stopwatch.seconds {
            try ClassReplayer(classes: classes, grader: .workers(WorkerCommand(library: library))).run(labClass.id)
        }
        let items = try ReplayItem.all(of: labClass, in: classes)
        func search(among size: Int) throws -> Double {
            try Stopwatch.median(rounds: 5) {
                let signs = try LabCopying.find(among: Array(items.prefix(size)), of: labClass.id, in: classes).flatMap(
                    \.signs)
                guard signs.count == size / learnersPerCopy else {
                    throw PlainError("Found \(signs.count) signs for \(size / learnersPerCopy) copies.", kind: .bug)
                }
            }
        }
        let (quarter, seconds) = (try search(among: count / 4), try search(among: count))
        return .time(
            "copying", seconds: seconds, wanted: verifying,
            conditions: Conditions.with(
                "\(count) solved attempts at \(lab) with 20 extra commands each, median of 5; "
                    + "\(BenchTable.figure(seconds / quarter)) times as long as for \(count / 4); verifying them took \(BenchTable.figure(verifying)) s"
            ))
    }
}
