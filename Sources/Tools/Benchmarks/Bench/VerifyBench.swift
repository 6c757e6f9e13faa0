import Foundation
import Grading
import LabEngine
import LabFormat
import LabLibrary
import SystemIO

extension Benchmark {
    /// Verifies a large course's submissions, with one worker process per core.
    static let verify = Benchmark(name: "verify") { (library: LabSearchPath) in
        let (count, learners) = (1_000, 50)
        let texts = try library.texts(of: "scale-out/overview")
        let edition = try PlayableLab.edition(texts)
        let folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(getpid())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        for learner in 0..<learners {
            let identity = SessionIdentity(lab: edition.lab.id, learner: "bench-\(learner)")
            var session = try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: .lab)
            try solve(&session)
            let text = Data(try Submission.text(of: session, edition: texts).utf8)
            for copy in stride(from: learner, to: count, by: learners) {
                try text.write(to: folder.appending(path: "\(copy).submission"))
            }
        }
        let files = try SubmittedFile.find([folder.path])
        var accepted = 0
        let seconds = Stopwatch.seconds {
            accepted = Grader.workers(WorkerCommand(library: library)).grade(files).count { $0.verification.accepted }
        }
        guard accepted == count else {
            throw PlainError("\(count - accepted) of \(count) submissions were refused.", kind: .bug)
        }
        var used = rusage()
        getrusage(__rusage_who_t(RUSAGE_CHILDREN.rawValue), &used)
        return .time(
            "verify", seconds: seconds, wanted: 15,
            conditions: Conditions.with(
                "\(count) solved submissions of scale-out/overview; a process took at most \(used.ru_maxrss >> 10) MiB")
        )
    }
}
