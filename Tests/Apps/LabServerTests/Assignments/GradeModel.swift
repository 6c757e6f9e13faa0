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
        var maximum = 6.0
    }

    /// Step n is worth n points times `weight`.
    struct Edition: Equatable {
        var weight = 1
        /// Its check never holds.
        var faultyStep: Int?

        /// Challenge mode has one more step.
        func maximum(in mode: String) -> Int { weight * (mode == "lab" ? 6 : 10) }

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
    }

    struct Term {
        var rules = Rules()
        var members: Set<Int> = []
        var ended: Int64?
        var extensions: [Int: Int64] = [:]
        var allowances: [Int: (days: Int64, percent: Int64)] = [:]
        /// As shares of the maximum. A negative one excuses the learner.
        var overrides: [Int: Double] = [:]
    }

    var terms = [Term(), Term()]
    /// In the order in which they were started.
    var attempts: [Attempt] = []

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

    /// Negative if the learner is excused.
    func grade(of person: Int, in number: Int, now: Int64) -> Double? {
        let (term, rules) = (terms[number], terms[number].rules)
        if let override = term.overrides[person] { return (override * rules.maximum * 100).rounded() / 100 }
        let (days, percent) = term.allowances[person] ?? (0, 0)
        let extra = (rules.minutes ?? 0) * 60 * percent / 100
        let due = rules.due.map { max($0 + days * 86_400, term.extensions[person] ?? 0) + extra } ?? .max
        let closes = max(due, (rules.closes ?? 0) + days * 86_400 + extra)
        let own = ownAttempts(of: person, in: number).prefix(rules.attempts ?? .max)
        var shares: [Double] = []
        for (index, attempt) in attempts.enumerated() where attempt.person == person && !attempt.inputs.isEmpty {
            guard own.contains(index) || attempt.acceptedIn.contains(number) else { continue }
            var timeIsUp = Int64.max
            if let minutes = rules.minutes, own.contains(index) {
                timeIsUp = attempts[own[0]].began + minutes * 60 * (100 + percent) / 100
            }
            func points(at time: Int64) -> Int {
                let last = attempt.inputs.last { $0.time <= min(time, term.ended ?? .max) }
                return attempt.edition.points(steps: (time < term.ended ?? now ? last?.done : last?.checked) ?? 0)
            }
            let onTime = points(at: min(due, timeIsUp))
            let late = max(points(at: min(closes, timeIsUp)) - onTime, 0)
            let earned = Double(onTime) + Double(late * rules.latePercent) / 100
            shares.append(earned * maximum(in: number) / Double(attempt.edition.maximum(in: attempt.mode)))
        }
        return shares.max().map { ($0 * 100).rounded() / 100 }
    }

    /// The target keeps its own exceptions, and the later extension.
    mutating func merge(_ source: Int, into target: Int) {
        for index in attempts.indices where attempts[index].person == source { attempts[index].person = target }
        for number in terms.indices {
            var term = terms[number]
            if term.members.remove(source) != nil { term.members.insert(target) }
            term.extensions[target] = [term.extensions[target], term.extensions[source]].compactMap(\.self).max()
            term.allowances[target] = term.allowances[target] ?? term.allowances[source]
            term.overrides[target] = term.overrides[target] ?? term.overrides[source]
            terms[number] = term
        }
    }
}
