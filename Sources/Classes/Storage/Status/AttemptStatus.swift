package import LabEngine

/// An attempt's progress. It is stored with each input, so that a class can be shown and graded without its journals.
///
/// Clocks are seconds since 1970. Durations are active time: pauses over `Activity.maxPauseSeconds` do not count.
package struct AttemptStatus: Sendable, Hashable, Codable {
    package struct Step: Sendable, Hashable, Codable {
        package var points = 0
        package var isPassed = false
        /// When the learner chose to continue from its solved state. The step may have passed.
        package var gaveUp: Int64?
        /// Whether it was left under deferred scoring, solved or not; otherwise nil.
        var isLeft: Bool?
        /// The active time until the step passed.
        package var seconds: Int64 = 0
        package var inputs = 0
        package var hints = 0
        package var hasSeenSolution = false
        /// The numbers of the blanks whose answer was shown.
        var revealed: [Int] = []
        /// True if help was taken, but only after the step had passed; otherwise nil, as in the JSON of earlier releases.
        var isHelpAfterPass: Bool?
        /// The step's `Session.deduction` after each input that raised it; nil if there is none.
        package internal(set) var deductions: [Activity.Reached]?
        /// The tasks that have become true.
        package var tasks: [TaskTime] = []

        package var isGivenUp: Bool { gaveUp != nil && !isPassed }
        package var hasEnded: Bool { isPassed || gaveUp != nil || isLeft != nil }
        package var isPassedWithoutHelp: Bool { isPassed && (!hasTakenHelp || isHelpAfterPass == true) }
        var hasTakenHelp: Bool { hints > 0 || hasSeenSolution || !revealed.isEmpty }
    }

    /// The time from the previous progress until a task became true. If several do at once, the first gets the time.
    package struct TaskTime: Sendable, Hashable, Codable {
        /// The id of its verdict, such as `check-2`.
        package var id: String
        package var seconds: Int64
    }

    package static let stuckSeconds: Int64 = 600
    package static let stuckErrors = 5

    /// The number of the journal's last line.
    package var lines = 0
    /// The number of inputs, excluding the lines that mark a replay.
    package var inputs = 0
    package var points = 0
    package var lastInput: Int64?
    /// When the most recent step passed.
    package var lastPass: Int64?
    /// The steps that have been entered; the last is the current one.
    package internal(set) var steps = [Step()]
    /// The points after each input that changed them.
    package var history: [Activity.Reached] = []
    /// The points that the attempt would have had after a check, or 0 while that would have added none. Journals do
    /// not record them.
    package var uncheckedHistory: [Activity.Reached] = []
    /// The ids of the current step's required tasks that do not hold; nil if they are unknown, or it has no tasks.
    package var openTasks: [String]?
    /// The active time since a task last became true, or since the step began.
    package var secondsWithoutProgress: Int64 = 0
    /// Consecutive failed commands and wrong answers.
    package var errorsInARow = 0
    /// The first answer to each quiz, if it can be read as option numbers.
    package internal(set) var choices: [Choice] = []
    /// Oldest first.
    package internal(set) var written: [Written] = []
    package internal(set) var mistakes: Mistakes?
    /// Nil if the attempt began before 0.15.0, or its status was derived from the journal.
    package internal(set) var results: Results?

    package init() {}

    /// Derived from the journal alone, which records tasks only at a check, and no errors.
    package init(_ lines: [JournalLine]) {
        for line in lines { add(line, nil) }
    }

    /// The current step, from 1.
    package var step: Int { steps.count }
    package var currentStep: Step { steps[steps.count - 1] }
    package var passedSteps: Int { steps.count { $0.isPassed } }
    package var givenUpSteps: Int { steps.count(where: \.isGivenUp) }
    package var endedSteps: Int { steps.count(where: \.hasEnded) }

    package var hints: Int { steps.reduce(0) { $0 &+ $1.hints } }
    package var revealedBlanks: Int { steps.reduce(0) { $0 + $1.revealed.count } }
    package var solutions: Int { steps.count { $0.hasSeenSolution } }

    /// Whether only a check is missing in the current step.
    package var isDoneUnchecked: Bool { !currentStep.hasEnded && openTasks?.isEmpty == true }

    /// Whether the learner was stuck at their last input, however long ago that was.
    package var isStuck: Bool {
        !currentStep.hasEnded
            && (secondsWithoutProgress >= Self.stuckSeconds || max(errorsInARow, failedChecks) >= Self.stuckErrors)
    }

    package func helpTaken(in header: JournalHeader) -> HelpTaken {
        HelpTaken(
            mode: header.mode, attempt: header.number, practice: header.practice, hints: hints,
            revealedBlanks: revealedBlanks, solutions: solutions, givenUpSteps: givenUpSteps)
    }
}
