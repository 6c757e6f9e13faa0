import Hashing

/// Statistics on a submission, derived from its inputs. Times are the learner's clock, in seconds since 1970.
package struct Activity: Sendable, Hashable, Codable {
    /// When the first and the last input arrived, and when the points that count were reached.
    package var began: Int64?
    package var ended: Int64?
    package var reached: Int64?
    /// The total seconds between inputs, excluding pauses longer than `maxPauseSeconds`.
    package var worked: Int64
    /// Whether the clock went back by more than a minute between two inputs.
    package var clockWentBack: Bool
    package var hints: Int
    package var revealedBlanks: Int
    package var solutions: Int
    /// Nil if no step was given up.
    package var givenUpSteps: Int?
    /// Commands that differ from those that the lab shows or names as solutions. A run of external commands counts once.
    package var ownCommands: Int
    /// The parts that failed at a `:check` at least once, sorted by step and id.
    package var failures: [Failure]
    /// A hash of the inputs, and one of the inputs with their arrival times.
    package var inputsHash: String
    package var timedInputsHash: String
    /// A hash of the first inputs with their times, which all copies of an attempt share.
    package var startHash: String
    /// The points after each input that changed them, so that late work can be told apart.
    package var history: [Reached]

    package struct Failure: Sendable, Hashable, Codable {
        package var step: Int
        /// The part's id, such as `check-2`.
        package var part: String
        package var title: String
        /// The number of `:check` runs at which it failed.
        package var times: Int
        /// Whether it held at the last check of its step.
        package var solved: Bool
        /// True for a question or an exercise that only failed because it had no answer yet; otherwise nil.
        package var unanswered: Bool?
    }

    package struct Reached: Sendable, Hashable, Codable {
        package var clock: Int64?
        package var points: Int

        package init(clock: Int64?, points: Int) {
            (self.clock, self.points) = (clock, points)
        }
    }

    package static let maxPauseSeconds: Int64 = 600
    /// Fewer inputs than this can have identical times by chance, as when a class follows its instructor.
    package static let minTimedInputs: Int = 3

    /// `shown` are the commands that everybody sees, as `LabPlan.shownCommands` gives them.
    package init(_ lines: [JournalLine], shown: Set<String> = []) {
        var clocks: [Int64] = []
        for line in lines {
            if let clock = line.clock(after: clocks.last) { clocks.append(clock) }
        }
        began = clocks.first
        ended = clocks.last
        worked = zip(clocks, clocks.dropFirst()).reduce(0) { sum, pair in
            let (span, overflow) = pair.1.subtractingReportingOverflow(pair.0)
            return !overflow && (0...Self.maxPauseSeconds).contains(span) ? sum + span : sum
        }
        clockWentBack = zip(clocks, clocks.dropFirst()).contains { Int128($0) - Int128($1) > 60 }
        let counted = lines.filter { $0.record.refused != true }
        hints = counted.count { $0.input == .hint }
        revealedBlanks = Set(counted.compactMap(Self.revealed)).count
        solutions = Set(counted.compactMap(Self.solved)).count
        if case let count = lines.count(where: { $0.record.gaveUp == true }), count > 0 { givenUpSteps = count }
        ownCommands = lines.indices.count { index in
            switch lines[index].input {
            case .command(let text), .exercise(_, let text): !shown.contains(LabPlan.compared(text))
            case .external: index == 0 || !lines[index - 1].input.isExternal
            default: false
            }
        }
        failures = Self.failures(lines)
        let inputs = lines.compactMap { try? JSONLine.encode($0.input) }
        inputsHash = SHA256Text.of(inputs.joined(separator: "\n"))
        let timed = zip(inputs, lines).map { "\($1.clock ?? 0) \($0)" }
        timedInputsHash = SHA256Text.of(timed.joined(separator: "\n"))
        startHash = SHA256Text.of(timed.prefix(Self.minTimedInputs).joined(separator: "\n"))
        history = Self.history(lines)
        reached = history.last { $0.points > 0 }?.clock
    }

    /// The step and number of a blank whose answer was shown.
    private static func revealed(_ line: JournalLine) -> [Int]? {
        if case .reveal(let number) = line.input { [line.record.step, number] } else { nil }
    }

    /// The step whose solution was shown.
    private static func solved(_ line: JournalLine) -> Int? {
        if case .solution = line.input { line.record.step } else { nil }
    }

    private static func history(_ lines: [JournalLine]) -> [Reached] {
        var found: [Reached] = []
        for line in lines where line.record.points != found.last?.points ?? 0 {
            found.append(Reached(clock: line.clock, points: line.record.points))
        }
        return found
    }

    private static func failures(_ lines: [JournalLine]) -> [Failure] {
        var found: [String: Failure] = [:]
        var tried: Set<String> = []
        for line in lines where line.record.refused != true {
            if case .answer(let number, _) = line.input { tried.insert("\(line.record.step) quiz-\(number)") }
            if case .exercise(let number, _) = line.input { tried.insert("\(line.record.step) exercise-\(number)") }
            let verdicts = line.record.verdicts ?? []
            for (verdict, part) in zip(verdicts, RecordedVerdict.ids(verdicts)) {
                let key = "\(line.record.step) \(part)"
                if !verdict.holds {
                    found[key, default: Failure(step: line.record.step, part: part, title: "", times: 0, solved: false)]
                        .times += 1
                    let isUnanswered = [.quiz, .exercise].contains(verdict.part) && !tried.contains(key)
                    found[key]?.unanswered = isUnanswered ? true : nil
                }
                found[key]?.solved = verdict.holds
                found[key]?.title = verdict.title
            }
        }
        return found.values.sorted { ($0.step, $0.part) < ($1.step, $1.part) }
    }
}

extension LabPlan {
    /// The commands that the lab shows, and those of its solutions and wrong answers, in the form of `compared`.
    var shownCommands: Set<String> {
        var commands: [String] = []
        for step in steps {
            commands += step.commands.map { $0.text(entered: [:]) }
            for answer in step.solutions + step.wrongs { commands += answer.commands }
            commands += step.exerciseCode
        }
        return Set(commands.map(Self.compared))
    }

    /// Normalizes a command for comparison by removing white space and the final semicolon.
    static func compared(_ command: String) -> String {
        let text = command.filter { !$0.isWhitespace }
        return text.hasSuffix(";") ? String(text.dropLast()) : text
    }
}

extension RecordedVerdict {
    /// The stable ids of a check's verdicts; those of version 0.1.0, which recorded none, follow from their order.
    package static func ids(_ verdicts: [RecordedVerdict]) -> [String] {
        var counts: [String: Int] = [:]
        return verdicts.map { verdict in
            let kind = verdict.part == .keep ? "check" : verdict.part.rawValue
            counts[kind, default: 0] += 1
            return verdict.id ?? "\(kind)-\(counts[kind] ?? 1)"
        }
    }
}
