import LabEngine
import Progress

/// How a class got on with its labs, from its submissions.
package struct ClassReport: Encodable {
    struct Lab: Encodable {
        let lab: String
        let learners: Int
        /// Learners who passed all steps.
        let done: Int
        /// The median, as is the time.
        let points: Int
        let of: Int
        let workedSeconds: Int64
        /// Learners who took hints, revealed blanks or solutions.
        let tookHelp: Int
    }

    struct Check: Encodable {
        let lab: String
        let step: Int
        let check: String
        /// Learners whose work it failed for at least once, and those of them for whom it still fails.
        var learners = 0
        var unsolved = 0
        /// Failures of all learners together.
        var times = 0
    }

    package struct Work: Encodable {
        package let learner: String
        package let file: String
        package let lab: String
        package let points: Int
        package let of: Int
        let passed: Int
        package let steps: Int
        let workedSeconds: Int64
        package let hints: Int
        package let revealedBlanks: Int
        package let solutions: Int
        /// What fails in the step that the learner has not passed.
        let stuck: [Stuck]
    }

    struct Stuck: Encodable {
        let step: Int
        let check: String
        let times: Int
    }

    let learners: Int
    let refused: Int
    let labs: [Lab]
    /// Those that fail for most learners first.
    let checks: [Check]
    /// The best attempt of each learner in each lab.
    package let work: [Work]
    let equalInputs: [EqualWork]

    package init(_ results: [VerifiedFile]) {
        let best = Self.best(results)
        work = best.map(Work.init)
        learners = Set(best.map(Self.learner)).count
        refused = results.count { !$0.verification.accepted }
        labs = Set(work.map(\.lab)).sorted().map { [work] lab in Lab(lab, work.filter { $0.lab == lab }) }
        checks = Self.checks(best)
        equalInputs = EqualWork.find(in: results)
    }

    /// Work without a name is told apart by its file.
    private static func learner(_ result: VerifiedFile) -> String {
        let name = result.verification.learner ?? ""
        return name == SessionIdentity.unnamed ? "\(name) \(result.file)" : LearnerName.key(name)
    }

    private static func best(_ results: [VerifiedFile]) -> [VerifiedFile] {
        var found: [String: VerifiedFile] = [:]
        for result in results where result.verification.accepted {
            let key = "\(learner(result))\n\(result.verification.lab ?? "")"
            if let other = found[key], other.points >= result.points { continue }
            found[key] = result
        }
        return found.sorted { $0.key < $1.key }.map(\.value)
    }

    private static func checks(_ results: [VerifiedFile]) -> [Check] {
        var found: [String: Check] = [:]
        for result in results {
            let lab = result.verification.lab ?? ""
            for failure in result.verification.activity?.failures ?? [] {
                let key = "\(lab) \(failure.step) \(failure.part)"
                var check = found[key] ?? Check(lab: lab, step: failure.step, check: failure.title)
                check.learners += 1
                check.unsolved += failure.solved ? 0 : 1
                check.times += failure.times
                found[key] = check
            }
        }
        return found.sorted { first, second in
            let (one, other) = (first.value, second.value)
            return (other.learners, other.times, first.key) < (one.learners, one.times, second.key)
        }.map(\.value)
    }
}

extension ClassReport.Lab {
    fileprivate init(_ lab: String, _ work: [ClassReport.Work]) {
        self.lab = lab
        learners = work.count
        done = work.count { $0.passed == $0.steps }
        points = Int(Self.median(work.map { Int64($0.points) }))
        of = work.map(\.of).max() ?? 0
        workedSeconds = Self.median(work.map(\.workedSeconds))
        tookHelp = work.count { $0.hints + $0.revealedBlanks + $0.solutions > 0 }
    }

    /// Of an even number of values, the mean of the middle two, rounded down.
    private static func median(_ values: [Int64]) -> Int64 {
        let sorted = values.sorted()
        return (sorted[(values.count - 1) / 2] + sorted[values.count / 2]) / 2
    }
}

extension ClassReport.Work {
    fileprivate init(_ result: VerifiedFile) {
        let verification = result.verification
        let steps = verification.steps ?? []
        learner = verification.learner ?? ""
        file = result.file
        lab = verification.lab ?? ""
        points = result.points
        of = verification.of ?? 0
        passed = steps.count { $0.passed }
        self.steps = steps.count
        workedSeconds = verification.activity?.worked ?? 0
        hints = verification.activity?.hints ?? 0
        revealedBlanks = verification.activity?.revealedBlanks ?? 0
        solutions = verification.activity?.solutions ?? 0
        stuck = (verification.activity?.failures ?? []).filter { failure in
            !failure.solved && steps.indices.contains(failure.step - 1) && !steps[failure.step - 1].passed
        }.map { ClassReport.Stuck(step: $0.step, check: $0.title, times: $0.times) }
    }
}
