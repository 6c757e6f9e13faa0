import Classroom
import LabLibrary
import LabViews
import Storage
import SystemIO
import Wording

/// Starts a learner's exam when they run one of its labs, as its Start button does in a browser.
struct ExamOpening {
    private let sitting: ExamSitting
    private let person: Person
    private let classes: ClassStore

    /// Nil unless the lab is locked for an exam that the learner can start now.
    init?(lab: String, from library: LabSearchPath, learner: String, in store: DataStore) throws {
        let now = WallTime.now()
        classes = ClassStore(store)
        guard try classes.examLocks(on: lab, in: library).contains(where: { $0.period.contains(now) }),
            let person = try store.person(learner: learner),
            let sitting = try classes.scheduledClasses(of: person).filter({ !$0.labClass.awaitsRules })
                .unstartedExam(with: lab, now: now),
            sitting.canStart(now: now)
        else { return nil }
        self.person = person
        self.sitting = sitting
    }

    /// Returns false if the learner declines.
    func start(canAsk: Bool) throws -> Bool {
        guard canAsk else {
            guard sitting.exam.startCode == nil else {
                throw PlainError(
                    "This exam needs a start code. Open it in a browser or an interactive terminal, and enter the code."
                )
            }
            return try classes.start(sitting, code: "", by: person.id, clock: WallTime.now()) == nil
        }
        let minutes = min(sitting.cutoffs.timeLimit ?? .max, sitting.end - WallTime.now()) / 60
        try Console.print(
            "This lab is in an exam of \(counted(sitting.labs.count, "part")). You will have \(counted(minutes, "minute"))."
        )
        guard try Console.confirm("Start now?") else { return false }
        while true {
            var code = ""
            if sitting.exam.startCode != nil {
                try Console.write("Start code: ")
                guard let typed = readLine(), !typed.isEmpty else { return false }
                code = typed
            }
            guard let refusal = try classes.start(sitting, code: code, by: person.id, clock: WallTime.now()) else {
                return true
            }
            try Console.print(refusal.message)
            if code.isEmpty { return false }
        }
    }
}
