import LabEngine
import LabShell
import SimKernel

/// Follows a replay to build its fingerprint.
struct FingerprintRecorder {
    private static let maxCommandBytes = 4 << 10
    /// The time before the first input is unknown, so the duration of a shorter attempt says nothing.
    private static let minInputsForDuration = 6

    private var fingerprint = Fingerprint()
    private var own: OwnCommands?
    private var commands: [UInt64: (entry: Fingerprint.Entry, length: Int)] = [:]
    private var triedQuestions: Set<String> = []
    private var seed: UInt64 = 0
    /// The times of the inputs up to the one that finished the lab.
    private var clocks: [Int64] = []
    private var isFinished = false

    mutating func watch(_ session: Session, _ event: ReplayEvent) {
        guard case .done(let line, let effects) = event else {
            self = FingerprintRecorder()
            (own, seed) = (OwnCommands(session.plan), session.identity.seed)
            fingerprint.estimatedSeconds = session.plan.steps.reduce(0) { $0 + 60 * Int64(Int32(clamping: $1.minutes)) }
            return
        }
        if !isFinished, let clock = line.clock(after: clocks.last) { clocks.append(clock) }
        isFinished = session.passedSteps == session.plan.steps.count
        switch line.input {
        case .command(let text), .exercise(_, let text): add(command: text, input: line.n)
        case .runShown:
            for case .echo(let text) in effects { add(command: text, input: line.n) }
        case .answer(_, let text):
            for case .answered(let number, let isRight?, _) in effects {
                guard let quiz = session.step.quizzes.first(where: { $0.number == number }), quiz.asksForValue else {
                    continue
                }
                add(answer: text, to: "\(session.step.id) \(number)", isRight: isRight, input: line.n)
            }
        default: break
        }
    }

    private mutating func add(command: String, input: Int) {
        guard let (key, shape) = own?.forms(of: command.abridged(maxBytes: Self.maxCommandBytes)) else { return }
        var entry = Self.entry(command, key: key, input: input)
        entry.shape = Self.hash(shape)
        if commands[entry.hash] == nil { commands[entry.hash] = (entry, key.utf8.count) }
    }

    private mutating func add(answer: String, to question: String, isRight: Bool, input: Int) {
        let text = answer.abridged(maxBytes: Self.maxCommandBytes).lowercased().filter {
            !$0.isWhitespace && !"\"'".contains($0)
        }
        let entry = Self.entry(answer, key: "\(question) \(Double(text)?.description ?? text)", input: input)
        let isFirstTry = triedQuestions.insert(question).inserted
        guard triedQuestions.count <= Fingerprint.maxEntries else { return }
        if isRight, fingerprint.rightAnswers.count < Fingerprint.maxEntries { fingerprint.rightAnswers.append(entry) }
        if !isRight, isFirstTry { fingerprint.wrongAnswers.append(entry) }
    }

    /// - Parameter verification: The verdict on the last replay that was watched.
    func result(for verification: Verification) -> Fingerprint? {
        guard let activity = verification.activity else { return nil }
        var result = fingerprint
        result.commands = commands.values.sorted { ($1.length, $0.entry.input) < ($0.length, $1.entry.input) }
            .prefix(Fingerprint.maxEntries).map(\.entry)
        result.began = activity.began
        if clocks.count >= Activity.minTimedInputs {
            result.recording = Self.hash("\(seed) \(activity.timedInputsHash)")
        }
        if isFinished, verification.attempt == nil, activity.solutions == 0, !activity.clockWentBack,
            clocks.count >= Self.minInputsForDuration
        {
            // Unlike in `Activity.worked`, a long pause counts in part: the learner may have spent it thinking.
            result.seconds = zip(clocks.dropFirst(), clocks).map { min(max($0 &- $1, 0), Activity.maxPauseSeconds) }
                .reduce(0, +)
        }
        return result
    }

    private static func entry(_ text: String, key: String, input: Int) -> Fingerprint.Entry {
        Fingerprint.Entry(hash: hash(key), input: input, text: text.abridged(maxBytes: Fingerprint.maxTextBytes))
    }

    private static func hash(_ text: String) -> UInt64 {
        var hash = TraceHash()
        hash.combine(bytes: text.utf8)
        return hash.value
    }
}

extension QuizPlan {
    /// Options match by chance, and a prediction is a guess.
    fileprivate var asksForValue: Bool {
        switch response {
        case .expression, .text: !predict
        default: false
        }
    }
}
