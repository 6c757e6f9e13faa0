package import LabFormat

extension Session {
    /// Solves the steps before the one with this number, from 1, and enters it.
    ///
    /// The points of such a session say nothing about the learner, so its identity should be practice.
    package mutating func solveSteps(before number: Int) throws(SessionError) {
        while stepNumber < number {
            try solveStep()
            try enterSolved()
        }
    }

    /// Runs the set-up of a later step, counted from 1, although the steps before it are not solved.
    ///
    /// The journal does not record this, so such a session is only good for showing its sandbox.
    package mutating func enterUnsolved(step number: Int) throws(SessionError) {
        try enter(number - 1)
    }

    /// Plays the current step's first solution, unless the step has passed.
    package mutating func solveStep() throws(SessionError) {
        guard !hasPassed(step: stepNumber) else { return }
        let player = RoutePlayer(entry: self)
        let route = step.solutions.first
        let (failure, _, end) = player.play(step.moves(route), route.map(player.commands) ?? [])
        guard end.hasPassed(step: stepNumber) else {
            let line = failure?.line ?? route?.line ?? step.line
            throw .unsolved(lab: plan.lab.id, line: line, step: stepNumber, message: failure?.text ?? "")
        }
        self = end
    }

    /// Enters the next step after the current one has passed.
    mutating func enterSolved() throws(SessionError) {
        let solved = stepNumber
        let effects = handle(.next)
        guard stepNumber > solved else {
            let reason = effects.compactMap(\.labFailure).first
            throw .unsolved(lab: plan.lab.id, line: 1, step: solved, message: reason ?? "")
        }
    }

    /// The titles of the current step's wrong answers.
    package var wrongAnswers: [String] { step.wrongs.map(\.name) }

    /// The moves of a wrong answer of the current step; nil if there is none with this title.
    package func moves(ofWrongAnswer title: String) -> [Move]? {
        step.wrongs.first { $0.name == title }.map(step.moves)
    }
}

extension Lab {
    /// The steps that are played in a mode.
    package func steps(in mode: Mode) -> [Step] { steps.filter { $0.isPlayed(in: mode) } }
}

extension Step {
    package func isPlayed(in mode: Mode) -> Bool { modes.isEmpty || modes.contains(mode) }
}
