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
        var maximum = 12.0
        var withholdsWrittenPoints = false
    }

    /// Task n is worth n points times `weight`. Tasks 1 and 2 have a written question, which is worth twice as much.
    struct Edition: Equatable {
        var weight = 1
        /// Its check never holds.
        var faultyStep: Int?
        /// For each reading step, the task that it comes before.
        var readings: [Int] = []

        /// Challenge mode has one more step.
        func maximum(in mode: String) -> Int { weight * (mode == "lab" ? 12 : 16) }

        /// The number of a task's step in the file.
        func place(of task: Int) -> Int { task + readings.count { $0 <= task } }

        func points(steps: Int) -> Int { weight * (0...steps).filter { $0 != faultyStep }.reduce(0, +) }
    }

    struct Attempt {
        var person: Int
        let term: Int
        var isExam: Bool
        let mode: String
        let began: Int64
        var edition: Edition
        /// After each input: how many steps have been checked, and how many have been done.
        var inputs: [(time: Int64, checked: Int, done: Int)] = []
        var acceptedIn: Set<Int> = []
        /// When its time was up, if its learner has had a retake since.
        var cutoff: (due: Int64, closes: Int64)?
        var answers: [Answer] = []

        var hasWork: Bool { !inputs.isEmpty || !answers.isEmpty }
    }

    /// An attempt or upload that counts, with its cutoffs.
    typealias Work = (attempt: Attempt, due: Int64, closes: Int64)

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
        /// By person, when their clock started, and when their retake closes.
        var starts: [Int: Int64] = [:]
        var windows: [Int: Int64] = [:]
        var allowances: [Int: (days: Int64, percent: Int64)] = [:]
        /// As shares of the maximum. A negative one excuses the learner.
        var overrides: [Int: Double] = [:]
        /// By person, as shares of the question's points.
        var marks: [Int: [MarkedText: Double]] = [:]
        var countsHomeWork = false
    }

    var terms = [Term(), Term()]
    /// In the order in which they were started.
    var attempts: [Attempt] = []
    var uploads: [Upload] = []

    var edition = Edition(faultyStep: 2)

    func maximum(in term: Int) -> Double { terms[term].rules.maximum }

    /// Moves the attempts that count only in this class, and returns them. No edition adds a fault, so none loses.
    mutating func regrade(_ term: Int) -> [Int] {
        let moving: [Int] = attempts.indices.filter {
            attempts[$0].hasWork && attempts[$0].acceptedIn.union([attempts[$0].term]) == [term]
        }
        for index in moving {
            moveMarks(of: attempts[index])
            attempts[index].edition = edition
            // An attempt that only has drafts gets its first input by passing a new first step.
            if edition.place(of: 1) > 1 { noteInput(in: index) }
        }
        return moving
    }

    /// Records an input that neither does nor checks a task.
    mutating func noteInput(in index: Int) {
        if attempts[index].inputs.isEmpty { attempts[index].inputs = [(attempts[index].began, 0, 0)] }
    }

    /// The attempts of the sitting keep counting, with what they had when their time was up.
    mutating func grantRetake(to person: Int, in term: Int, due: Int64) {
        let end = ownCutoffs(of: person, in: term)
        for index in ownAttempts(of: person, in: term).prefix(terms[term].rules.attempts ?? .max)
        where attempts[index].hasWork {
            attempts[index].acceptedIn.insert(term)
        }
        for index in attempts.indices
        where attempts[index].person == person && attempts[index].term == term && attempts[index].isExam {
            attempts[index].isExam = false
            attempts[index].cutoff = end
            if !attempts[index].hasWork { attempts[index].acceptedIn.remove(term) }
        }
        terms[term].starts[person] = nil
        terms[term].windows[person] = due
    }

    /// A new exam starts afresh.
    mutating func setRules(_ rules: Rules, of term: Int) {
        if rules.isExam, !terms[term].rules.isExam {
            for index in attempts.indices where attempts[index].term == term { attempts[index].isExam = false }
            for index in attempts.indices {
                attempts[index].acceptedIn.remove(term)
                if attempts[index].term == term { attempts[index].cutoff = nil }
            }
            terms[term].starts = [:]
            terms[term].windows = [:]
        }
        terms[term].rules = rules
    }

    /// The attempts that use up the limit.
    func ownAttempts(of person: Int, in term: Int) -> [Int] {
        let rules = terms[term].rules
        return attempts.indices.filter {
            attempts[$0].person == person && attempts[$0].term == term && rules.modes.contains(attempts[$0].mode)
                && (attempts[$0].isExam || !rules.isExam)
        }
    }

    /// A person's dates, without the time limit.
    func cutoffs(of person: Int, in number: Int) -> (due: Int64, closes: Int64) {
        let (term, rules) = (terms[number], terms[number].rules)
        let (days, percent) = term.allowances[person] ?? (0, 0)
        guard let usual = rules.due else { return (.max, .max) }
        guard rules.isExam else {
            let due = max(usual + days * 86_400, term.extensions[person] ?? 0)
            return (due, due + (rules.closes ?? usual) - usual)
        }
        let extra: Int64 = (rules.minutes ?? 0) * 60 * percent / 100
        if let own = term.windows[person] { return (own + extra, own + extra) }
        return (usual + extra, (rules.latePercent == 0 ? usual : rules.closes ?? usual) + extra)
    }

    /// The dates of a person's own attempts, which share one time limit.
    func ownCutoffs(of person: Int, in term: Int) -> (due: Int64, closes: Int64) {
        let (due, closes) = cutoffs(of: person, in: term)
        guard let minutes = terms[term].rules.minutes, let start = terms[term].starts[person] else {
            return (due, closes)
        }
        let percent: Int64 = 100 + (terms[term].allowances[person]?.percent ?? 0)
        let timeIsUp: Int64 = start + minutes * 60 * percent / 100
        return (min(due, timeIsUp), min(closes, timeIsUp))
    }

    func countingWork(of person: Int, in number: Int) -> [Work] {
        let (term, rules) = (terms[number], terms[number].rules)
        let (due, closes) = cutoffs(of: person, in: number)
        let own = ownAttempts(of: person, in: number).prefix(rules.attempts ?? .max)
        var work: [Work] = []
        for upload in uploads where upload.work.person == person && upload.work.term == number {
            let fitsRules = !rules.isExam && rules.attempts == nil && rules.modes.contains(upload.work.mode)
            if upload.decision ?? (fitsRules && (term.countsHomeWork || !upload.isFromHome)) {
                work.append((upload.work, due, closes))
            }
        }
        for (index, attempt) in attempts.enumerated() where attempt.person == person {
            if own.contains(index) {
                let timed = ownCutoffs(of: person, in: number)
                work.append((attempt, timed.due, timed.closes))
            } else if attempt.acceptedIn.contains(number) {
                let end = attempt.term == number ? attempt.cutoff : nil
                work.append((attempt, min(due, end?.due ?? due), min(closes, end?.closes ?? closes)))
            }
        }
        return work
    }

    /// Negative if the learner is excused. Learners and platforms get the grade that `isPublic`.
    func grade(of person: Int, in number: Int, now: Int64, isPublic: Bool = false) -> Double? {
        let (term, rules) = (terms[number], terms[number].rules)
        if let override = term.overrides[person] { return (override * rules.maximum * 100).rounded() / 100 }
        let marks: [MarkedText: Double] = isPublic && rules.withholdsWrittenPoints ? [:] : term.marks[person] ?? [:]
        var shares: [Double] = []
        for work in countingWork(of: person, in: number) {
            let (attempt, answers) = (work.attempt, term.countingAnswers(in: work, marks: marks, now: now))
            guard !attempt.inputs.isEmpty || !answers.isEmpty else { continue }
            func points(at time: Int64) -> Int {
                let last = attempt.inputs.last { $0.time <= min(time, term.ended ?? .max) }
                return attempt.edition.points(steps: (time < term.ended ?? now ? last?.done : last?.checked) ?? 0)
            }
            let onTime: Int = points(at: work.due)
            let late: Int = max(points(at: work.closes) - onTime, 0)
            var written = 0.0
            for (text, percent) in answers {
                written += (marks[text] ?? 0) * Double(2 * text.question * attempt.edition.weight * percent) / 100
            }
            let earned: Double = Double(onTime) + Double(late * rules.latePercent) / 100 + written
            shares.append(earned * maximum(in: number) / Double(attempt.edition.maximum(in: attempt.mode)))
        }
        let hasSatExam = rules.isExam && term.starts[person] != nil
        if hasSatExam, ownCutoffs(of: person, in: number).closes < min(now, term.ended ?? now) { shares.append(0) }
        return shares.max().map { ($0 * 100).rounded() / 100 }
    }

    /// The target keeps its own exceptions, the later extension and the earlier start.
    mutating func merge(_ source: Int, into target: Int) {
        for index in attempts.indices where attempts[index].person == source { attempts[index].person = target }
        for index in uploads.indices where uploads[index].work.person == source { uploads[index].work.person = target }
        for number in terms.indices {
            var term = terms[number]
            if term.members.remove(source) != nil { term.members.insert(target) }
            term.extensions[target] = [term.extensions[target], term.extensions[source]].compactMap(\.self).max()
            term.starts[target] = [term.starts[target], term.starts[source]].compactMap(\.self).min()
            term.windows[target] = term.windows[target] ?? term.windows[source]
            term.allowances[target] = term.allowances[target] ?? term.allowances[source]
            term.overrides[target] = term.overrides[target] ?? term.overrides[source]
            term.marks[target] = (term.marks[target] ?? [:]).merging(term.marks[source] ?? [:]) { own, _ in own }
            terms[number] = term
        }
    }
}
