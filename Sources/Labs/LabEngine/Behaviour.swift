import CloudPlatform
import LabFormat

/// The version of everything that affects the result of a replay.
///
/// It goes up by one whenever a rule of the simulation, the shell or the scoring changes; the golden traces fail until it does.
package enum Behaviour {
    package static let current = 23
}

/// How inputs are interpreted under a behaviour version. A recorded input keeps the meaning that it had when the
/// learner typed it.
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
    /// Whether only solutions that pass their step set the target value (par) of a goal.
    var parNeedsPassing: Bool { behaviour >= 9 }
    /// Whether `:reveal` also fills the blank.
    var revealFills: Bool { behaviour >= 9 }
    /// Whether answers are compared by value instead of by spelling, and may have a unit.
    var comparesAnswersByValue: Bool { behaviour >= 14 }

    /// Whether a prediction waits for its experiment, and a wrong one is kept instead of being asked again.
    var settlesPredictions: Bool { behaviour >= 14 }
    /// Whether a written answer in another Unicode form, such as with a decomposed é, is a new version.
    var comparesWrittenBytes: Bool { behaviour >= 15 }
    /// The limit that applied to a written answer before `WrittenQuestion.maxCharacters`.
    var maxWrittenBytes: Int? { behaviour < 15 ? 4_000 : nil }
    /// Whether a question that asks for a percentage refuses 0.25, instead of taking it as a wrong answer.
    var refusesFractions: Bool { behaviour >= 15 }
    /// Whether a number is refused instead of wrong if it is right with a decimal comma, or as a fraction of 100.
    var refusesOtherNotations: Bool { behaviour >= 16 }
    /// Whether an exercise that writes is graded by its change, instead of only by its last value.
    var gradesChanges: Bool { behaviour >= 19 }
    /// Whether an exercise accepts 0 for a rounding error such as 2.8e-17.
    var hasAbsoluteTolerance: Bool { behaviour >= 19 }
    /// Whether an exercise compares the type of converted numbers, and definitions by their meaning.
    var interpretsChanges: Bool { behaviour >= 20 }
    /// Whether an error in a function exercise also discards the run of the previous code.
    var errorDiscardsLastRun: Bool { behaviour >= 20 }
    /// Whether a weak write concern counts although an earlier step or a shown command has used it too.
    var countsRepeatedRisks: Bool { behaviour >= 22 }
    /// Whether `:next` is refused if the next step would start with a broken constraint.
    var refusesDeadEnds: Bool { behaviour >= 22 }
    /// Whether a sandbox with hosts runs lines such as `mongod --port 27000`.
    var takesCommandLines: Bool { behaviour >= 19 }

    /// The rules of the sandbox in which a lab runs.
    func simulation(for lab: Lab) -> SimulationRules {
        SimulationRules(behaviour: behaviour, checksSelfManagedTiers: lab.checksSelfManagedTiers)
    }
}

extension Lab {
    /// Whether an answer's change counts even if the answer ends with a read.
    var gradesAllWrites: Bool { legacy?.gradesAllWrites != false }

    /// Whether this is scale-up/overview as released in 0.1.0, under any name. Its checks contain the cache sizes of that
    /// release, so it cannot be solved with others.
    fileprivate var checksSelfManagedTiers: Bool {
        database == "scale_test"
            && LabDigest.logic(self, steps: steps.count, id: "scale-up/overview").hasPrefix("6710220757ba")
    }
}
