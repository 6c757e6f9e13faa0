/// The rules of grading, written a second time. It shares no code with the product.
struct GradeModel {
    struct Rules {
        var due: Int64?
        var closes: Int64?
        var latePercent = 0
        var attempts: Int?
        var minutes: Int64?
        var isExam = false
        var modes = ["lab", "challenge"]
        var maximum = 8.0
    }

    /// Step n is worth n points times `weight`, and the written answer two times `weight`.
    struct Edition: Equatable {
        var weight = 1
        /// Its check never holds.
        var faultyStep: Int?

        /// Challenge mode has one more step.
        func maximum(in mode: String) -> Int { weight * (mode == "lab" ? 8 : 12) }

        func points(steps: Int) -> Int { weight * (0...steps).filter { $0 != faultyStep }.reduce(0, +) }
    }

    struct Attempt {
        var person: Int
        let term: Int
        let isExam: Bool
        let mode: String
        let began: Int64
        var edition: Edition
        /// After each input: how many steps have been checked, and how many have been done.
        var inputs: [(time: Int64, checked: Int, done: Int)] = []
        var acceptedIn: Set<Int> = []
        var answers: [(time: Int64, text: String)] = []
    }

    struct Upload {
        var work: Attempt
        let isFromHome: Bool
        var decision: Bool?
    }

    struct Term {
        var rules = Rules()
        var members: Set<Int> = []
        var ended: Int64?
        var extensions: [Int: Int64] = [:]
        var allowances: [Int: (days: Int64, percent: Int64)] = [:]
        /// As shares of the maximum. A negative one excuses the learner.
        var overrides: [Int: Double] = [:]
        /// By person and text, as shares of the question's points.
        var marks: [Int: [String: Double]] = [:]
        var countsHomeWork = false
    }

    var terms = [Term(), Term()]
    /// In the order in which they were started.
    var attempts: [Attempt] = []
    var uploads: [Upload] = []

    var edition = Edition(faultyStep: 2)

    func maximum(in term: Int) -> Double { terms[term].rules.maximum }

    /// Moves the attempts that count only in this class. No edition adds a fault, so none of them loses.
    mutating func regrade(_ term: Int) {
        for (index, attempt) in attempts.enumerated() where attempt.acceptedIn.union([attempt.term]) == [term] {
            if !attempt.inputs.isEmpty { attempts[index].edition = edition }
        }
    }

    /// The attempts that use up the limit.
    func ownAttempts(of person: Int, in term: Int) -> [Int] {
        let rules = terms[term].rules
        return attempts.indices.filter {
            attempts[$0].person == person && attempts[$0].term == term && rules.modes.contains(attempts[$0].mode)
                && (attempts[$0].isExam || !rules.isExam)
        }
    }

    /// The uploads and then the attempts that count, each with its cutoffs.
    private func countingWork(of person: Int, in number: Int) -> [(attempt: Attempt, due: Int64, closes: Int64)] {
        let (term, rules) = (terms[number], terms[number].rules)
        let (days, percent) = term.allowances[person] ?? (0, 0)
        let extra = (rules.minutes ?? 0) * 60 * percent / 100
        let due = rules.due.map { max($0 + days * 86_400, term.extensions[person] ?? 0) + extra } ?? .max
        let closes = max(due, (rules.closes ?? 0) + days * 86_400 + extra)
        let own = ownAttempts(of: person, in: number).prefix(rules.attempts ?? .max)
        var work: [(attempt: Attempt, due: Int64, closes: Int64)] = []
        for upload in uploads where upload.work.person == person && upload.work.term == number {
            let fitsRules = !rules.isExam && rules.attempts == nil && rules.modes.contains(upload.work.mode)
            if upload.decision ?? (fitsRules && (term.countsHomeWork || !upload.isFromHome)) {
                work.append((upload.work, due, closes))
            }
        }
        for (index, attempt) in attempts.enumerated() where attempt.person == person && !attempt.inputs.isEmpty {
            guard own.contains(index) || attempt.acceptedIn.contains(number) else { continue }
            var timeIsUp = Int64.max
            if let minutes = rules.minutes, own.contains(index) {
                timeIsUp = attempts[own[0]].began + minutes * 60 * (100 + percent) / 100
            }
            work.append((attempt, min(due, timeIsUp), min(closes, timeIsUp)))
        }
        return work
    }

    /// The last answer that was on time, or else the last late one.
    func answer(of person: Int, in number: Int) -> (text: String, percent: Int)? {
        let (term, work) = (terms[number], countingWork(of: person, in: number))
        for (isLate, percent) in [(false, 100), (true, term.rules.latePercent)] where percent > 0 {
            let answers = work.flatMap { attempt, due, closes in
                attempt.answers.filter { $0.time <= min(isLate ? closes : due, term.ended ?? .max) }
            }
            if let last = answers.sorted(by: { $0.time < $1.time }).last { return (last.text, percent) }
        }
        return nil
    }

    /// The share of the written question's points that a person has earned.
    func writtenShare(of person: Int, in term: Int) -> Double {
        guard let (text, percent) = answer(of: person, in: term) else { return 0 }
        return (terms[term].marks[person]?[text] ?? 0) * Double(percent) / 100
    }

    /// Negative if the learner is excused.
    func grade(of person: Int, in number: Int, now: Int64) -> Double? {
        let (term, rules) = (terms[number], terms[number].rules)
        if let override = term.overrides[person] { return (override * rules.maximum * 100).rounded() / 100 }
        var shares: [Double] = []
        for (attempt, due, closes) in countingWork(of: person, in: number) {
            func points(at time: Int64) -> Int {
                let last = attempt.inputs.last { $0.time <= min(time, term.ended ?? .max) }
                return attempt.edition.points(steps: (time < term.ended ?? now ? last?.done : last?.checked) ?? 0)
            }
            let onTime = points(at: due)
            let late = max(points(at: closes) - onTime, 0)
            let written = writtenShare(of: person, in: number) * Double(2 * attempt.edition.weight)
            let earned = Double(onTime) + Double(late * rules.latePercent) / 100 + written
            shares.append(earned * maximum(in: number) / Double(attempt.edition.maximum(in: attempt.mode)))
        }
        return shares.max().map { ($0 * 100).rounded() / 100 }
    }

    /// The target keeps its own exceptions, and the later extension.
    mutating func merge(_ source: Int, into target: Int) {
        for index in attempts.indices where attempts[index].person == source { attempts[index].person = target }
        for index in uploads.indices where uploads[index].work.person == source { uploads[index].work.person = target }
        for number in terms.indices {
            var term = terms[number]
            if term.members.remove(source) != nil { term.members.insert(target) }
            term.extensions[target] = [term.extensions[target], term.extensions[source]].compactMap(\.self).max()
            term.allowances[target] = term.allowances[target] ?? term.allowances[source]
            term.overrides[target] = term.overrides[target] ?? term.overrides[source]
            term.marks[target] = (term.marks[target] ?? [:]).merging(term.marks[source] ?? [:]) { own, _ in own }
            terms[number] = term
        }
    }
}
