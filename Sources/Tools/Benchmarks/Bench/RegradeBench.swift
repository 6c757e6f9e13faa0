import Classroom
import Foundation
import Grading
import LabEngine
import LabFormat
import LabLibrary
import Storage
import SystemIO

extension Benchmark {
    /// A class's attempts in an earlier edition of a lab are regraded, and then verified for comparison.
    static let regrade = Benchmark.onReleasedLabs(name: "regrade") { (library: LabSearchPath) in
        let (count, lab) = (1_000, "scale-out/overview")
        let folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(getpid())")
        defer { try? FileManager.default.removeItem(at: folder) }
        let classes = ClassStore(try DataStore(folder: folder))
        let (author, labClass) = (try classes.setUp(clock: 0).id, try classes.classes()[0])
        try classes.assign([lab: Assignment()], to: labClass)
        let texts: LogicTexts = try library.texts(of: lab)
        let edition: LabEdition = try PlayableLab.edition(texts)
        try addAttempts(count, inEarlierEditionOf: texts, to: labClass, classes)

        let workers = Grader.workers(WorkerCommand(library: library))
        let grader = ClassGrader(classes, rules: CourseRules(store: classes.progress, library: library))
        let regrade = { try LabRegrade(to: edition, in: labClass, grader: grader, now: WallTime.now()) }
        var (moved, accepted) = (0, 0)
        let seconds: Double = try Stopwatch.seconds {
            try regrade().start()
            try RegradeReplayer(classes: classes, grader: workers, library: library).run(lab, in: labClass.id)
            moved = try regrade().moving.count
            try regrade().confirm(texts: texts, by: author)
        }
        let verifying: Double = try Stopwatch.seconds {
            accepted = workers.grade(try ReplayItem.all(of: labClass, in: classes), in: classes).count {
                $0.verification.accepted
            }
        }
        guard moved == count, accepted == count else {
            throw PlainError("Of \(count) attempts, \(moved) moved and \(accepted) verified.", kind: .bug)
        }
        return .time(
            "regrade", seconds: seconds, wanted: 2 * verifying,
            conditions: Conditions.with(
                "replay, preview and confirmation for \(count) solved attempts at \(lab); verifying them took \(BenchTable.figure(verifying)) s"
            ))
    }

    /// Stores solved attempts in an edition whose first check has one more assertion.
    private static func addAttempts(
        _ count: Int, inEarlierEditionOf current: LogicTexts, to labClass: LabClass, _ classes: ClassStore
    ) throws {
        var texts: LogicTexts = current
        texts.lab.replace(/```check .*\n/, maxReplacements: 1) {
            "\($0.output)db.unused.countDocuments() == 0 // Empty it.\n"
        }
        try addSolvedAttempts(count, at: texts, to: labClass, classes)
    }

    /// - Parameter firstInputs: What the learner with this number enters before solving the lab.
    static func addSolvedAttempts(
        _ count: Int, at texts: LogicTexts, to labClass: LabClass, _ classes: ClassStore,
        firstInputs: (Int) -> [Input] = { _ in [] }
    ) throws {
        let lab: Lab = try PlayableLab.edition(texts).lab
        let store: DataStore = classes.progress
        try store.transaction {
            for number in 0..<count {
                guard let person = try classes.addMember(named: "learner \(number)", to: labClass.id, clock: 0) else {
                    continue
                }
                var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: person.learner))
                for input in firstInputs(number) { _ = session.handle(input) }
                try solve(&session)
                let attempt: SavedAttempt = try store.begin(session.journal.header, texts: texts, clock: 0)
                let lines: [JournalLine] = session.journal.lines
                for (previous, line) in zip([nil] + lines, lines) {
                    try store.append(line, after: previous, to: attempt)
                }
            }
        }
    }
}
