import LabShell

/// The version of everything that affects the result of a replay.
///
/// It goes up by one whenever a rule of the simulation, the shell or the scoring changes; the golden traces fail until it does.
package enum Behaviour {
    package static let current = 10
}

/// What inputs mean under a behaviour. A recorded input keeps the meaning that it had when the learner typed it.
struct InputRules: Sendable {
    var behaviour = Behaviour.current

    /// Whether `:undo` passes over commands that changed nothing.
    var undoSkipsReads: Bool { behaviour >= 9 }
    /// Whether a better `:check` adds points to a step that has passed.
    var countsImprovements: Bool { behaviour >= 9 }
    /// Whether a blank or a question refuses a text that cannot be read, instead of taking it as a wrong answer.
    var refusesUnreadable: Bool { behaviour >= 9 }
    /// Whether the answer 21,400 is a number.
    var readsGroupedDigits: Bool { behaviour >= 9 }
    /// Whether a probe, run or test may take the name of one that has ended.
    var reusesNames: Bool { behaviour >= 9 }
    /// Whether only solutions that pass their step set the value that a goal asks for.
    var parNeedsPassing: Bool { behaviour >= 9 }
    /// Whether `:reveal` also fills the blank.
    var revealFills: Bool { behaviour >= 9 }
    var shell: ShellRules { ShellRules(rejectsUnknownOptions: behaviour == 9, undoesAtStepLimit: behaviour >= 10) }
}
