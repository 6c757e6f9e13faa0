import LabFormat

/// What a learner may see of a session with deferred scoring. Pages are rendered from such a copy.
extension Session {
    /// A copy without points, and with only the verdicts of constraints, invariants and the last check.
    ///
    /// It is not meant to take inputs. Its journal still has the records.
    package var withoutVerdicts: Session {
        guard isDeferred, !withholdsVerdicts else { return self }
        var session = self
        session.deferred?.withholdsVerdicts = true
        session.deferred?.verdicts = currentVerdicts.filter(\.isAlwaysShown).map(\.withoutPoints)
        session.deferred?.bestCheckedPoints = 0
        session.exercises.results = exercises.results.mapValues(\.withoutVerdict)
        for index in records.indices {
            session.records[index].score = StepScore()
            session.records[index].isSolved = false
            session.records[index].solvedExercises = Set(records[index].code.keys)
            for quiz in records[index].quizzes.indices { session.records[index].quizzes[quiz].deferred.isRight = nil }
        }
        return session
    }

    package var withholdsVerdicts: Bool { deferred?.withholdsVerdicts ?? false }

    /// A puzzle's scene shows whether it is solved, so only a check redraws it.
    package var showsCheckedScene: Bool { withholdsVerdicts && plan.lab.isPuzzle }

    /// The tasks as the last check found them. Before the first, they are `waiting`. Invariants are always current.
    package var checkedTasks: [Verdict] {
        guard let deferred else { return [] }
        return (deferred.checkedTasks ?? deferred.targets).map { task in
            deferred.verdicts.first { $0.isAlwaysShown && $0.id == task.id } ?? task
        }
    }
}

extension Effect {
    /// The effect as `Session.withoutVerdicts` would have it; nil if nothing is left.
    package var withoutVerdict: Effect? {
        switch self {
        case .output, .error, .failed, .refused, .echo, .hint, .filled, .revealed, .broken, .scenarioChanged, .undone,
            .entered:
            self
        case .verdicts(let verdicts): .verdicts(verdicts.filter { $0.part != .quiz }.map(\.withoutPoints))
        case .answered(let quiz, _, _): .answered(quiz: quiz, right: nil, why: [])
        case .tried(let result, _): .tried(result, verdicts: [])
        case .exercised(let result): .exercised(result.withoutVerdict)
        case .points, .solution, .settled, .passed, .gaveUp, .finished: nil
        }
    }
}
