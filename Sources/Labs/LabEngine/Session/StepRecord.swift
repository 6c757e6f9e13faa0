/// A learner's points, tries and revealed help in a step, which undo does not change.
struct StepRecord: Sendable, Hashable {
    var score = StepScore()
    /// Indices of the hints, in the order in which they were shown.
    var hintsShown: [Int] = []
    var hasFailedCheck = false
    /// Numbers of the blanks whose answer was shown.
    var revealed: Set<Int> = []
    var quizzes: [QuizRecord]
    /// The code that ran last, by the number of the exercise.
    var code: [Int: String] = [:]
    var solvedExercises: Set<Int> = []
    /// The versions of each written answer, oldest first.
    var written: [QuestionID: [String]] = [:]
    /// What the best solution reaches at each goal; nil where no solution gives a number.
    var pars: [Double?] = []
    /// Whether the learner has chosen to start the next step from the reference state. The step may still have passed.
    var asksForReference: Bool = false
    /// Whether a `:next` that an earlier release recorded has failed in the replay.
    var hasFailedNext: Bool = false
    /// By the number of the shown command. Only the current step has any.
    var replies: [Int: LineReply] = [:]
    /// The `alert` block with its values at the step's start.
    var alert: String?
    /// Nil until the step has ended.
    var debrief: Debrief?
    /// The step's files at its last passing check.
    var files: [StepFile] = []
    /// With deferred scoring, whether all parts hold. Unlike a pass, that can change until the step is left.
    var isSolved: Bool = false
    /// With deferred scoring, whether the step began with the solved state of the previous one.
    var startsFromSolution: Bool = false

    var isGivenUp: Bool { asksForReference && !score.passed }
    /// Whether the step has only passed under the rules of an earlier release.
    var needsRecovery: Bool { score.passed && !score.passesInReplay }
    /// Whether the next step starts from the reference state instead of the learner's.
    var continuesFromReference: Bool { asksForReference || needsRecovery }

    init(_ plan: StepPlan) {
        quizzes = plan.quizzes.map { _ in QuizRecord() }
    }
}

/// The state of a quiz.
package struct QuizRecord: Sendable, Hashable {
    package enum State: Sendable, Hashable {
        case open
        /// A prediction whose experiment has not run yet, or any answer with deferred scoring.
        case waiting(String)
        case right
        case settled(PredictionResult)
    }

    var state = State.open
    var wrongTries = 0
    /// Whether the quiz has been answered, right or wrong; after a prediction the step's commands may run.
    var tried = false
    /// Whether a command has changed something since the prediction was made.
    var hasWorkedSince = false
    var deferred = DeferredAnswer()

    /// Each wrong try halves what the quiz is worth, rounded down.
    func value(of points: Int) -> Int {
        wrongTries < Int.bitWidth - 1 ? points >> wrongTries : 0
    }
}
