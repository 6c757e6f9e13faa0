package import LabEngine

extension AttemptStatus {
    /// Bounds what a damaged line can allocate.
    private static let maxSteps = 1_000
    private static let maxUncheckedChanges = 64
    private static let externalPauseSeconds: Int64 = 2

    private var current: Int { steps.count - 1 }

    /// Updates the status with the journal's next line. The cost does not depend on the number of earlier lines.
    package mutating func add(_ line: JournalLine, _ outcome: InputOutcome?) {
        lines = line.n
        countInput(line)
        noteAnswer(line)
        if let isError = outcome?.isError { errorsInARow = isError ? errorsInARow &+ 1 : 0 }
        noteResults(line, outcome)
        if line.record.fromSolution != nil {
            // The new points belong to the step that the input leaves.
            updateScore(line)
            steps[current].isLeft = true
        }
        let entersStep = steps.count < min(line.record.step, Self.maxSteps)
        if entersStep {
            steps += Array(repeating: Step(), count: min(line.record.step, Self.maxSteps) - steps.count)
            openTasks = outcome?.tasks?.open
            noteProgress()
        } else if let tasks = outcome?.tasks ?? TaskStates(line) {
            update(tasks)
        }
        updateScore(line)
        if let deduction = outcome?.deduction, deduction > currentStep.deductions?.last?.points ?? 0 {
            let entry = Activity.Reached(clock: line.clock, points: deduction)
            steps[current].deductions = (currentStep.deductions ?? []) + [entry]
        }
        noteMistakes(line, outcome)
        // Tasks are not evaluated after a driver's commands, or when an upgrade adds its line.
        if !line.input.isExternal, !line.switchesBehaviour {
            noteUnchecked(outcome?.uncheckedPoints ?? 0, at: line.clock(after: lastInput))
        }
    }

    private mutating func noteUnchecked(_ added: Int, at clock: Int64?) {
        let total: Int = added > 0 ? points &+ added : 0
        guard total != uncheckedHistory.last?.points ?? 0 else { return }
        uncheckedHistory.append(Activity.Reached(clock: clock, points: total))
        guard uncheckedHistory.count > Self.maxUncheckedChanges else { return }
        // The state that lasted the shortest time is the least likely to be needed at a due date.
        let durations: [Int64] = zip(uncheckedHistory, uncheckedHistory.dropFirst()).map {
            ($1.clock ?? 0) &- ($0.clock ?? 0)
        }
        uncheckedHistory.remove(at: durations.indices.min { durations[$0] < durations[$1] } ?? 0)
    }

    private mutating func countInput(_ line: JournalLine) {
        if case .replay = line.input { return }
        // A program sends hundreds of commands, so they only count after a pause.
        if !line.input.isExternal || inputs == 0 || (line.clock ?? 0) &- (lastInput ?? 0) > Self.externalPauseSeconds {
            inputs &+= 1
            steps[current].inputs &+= 1
        }
        if let clock = line.clock(after: lastInput) {
            let (pause, overflows) = clock.subtractingReportingOverflow(lastInput ?? clock)
            if !overflows, (0...Activity.maxPauseSeconds).contains(pause), !currentStep.isPassed {
                steps[current].seconds &+= pause
                secondsWithoutProgress &+= pause
            }
            lastInput = clock
        }
        guard line.record.refused != true else { return }
        let wasPassedWithoutHelp = currentStep.isPassedWithoutHelp
        switch line.input {
        case .hint: steps[current].hints &+= 1
        case .solution: steps[current].hasSeenSolution = true
        case .reveal(let blank) where !currentStep.revealed.contains(blank): steps[current].revealed.append(blank)
        default: break
        }
        steps[current].isHelpAfterPass = wasPassedWithoutHelp && currentStep.hasTakenHelp ? true : nil
    }

    private mutating func update(_ tasks: TaskStates) {
        let completed = openTasks?.filter { !tasks.open.contains($0) } ?? tasks.done
        openTasks = tasks.open
        guard !completed.isEmpty, !currentStep.isPassed else { return }
        for id in completed {
            let seconds = id == completed[0] ? secondsWithoutProgress : 0
            if let index = currentStep.tasks.firstIndex(where: { $0.id == id }) {
                steps[current].tasks[index].seconds &+= seconds
            } else {
                steps[current].tasks.append(TaskTime(id: id, seconds: seconds))
            }
        }
        noteProgress()
    }

    private mutating func updateScore(_ line: JournalLine) {
        let record = line.record
        if record.points != points {
            steps[current].points &+= record.points &- points
            points = record.points
            history.append(Activity.Reached(clock: line.clock, points: points))
        }
        if record.passed > passedSteps {
            lastPass = line.clock
            noteProgress()
        }

        var passes: Int = max(record.passed, 0)
        for index in steps.indices where steps[index].isPassed || !steps[index].hasEnded {
            steps[index].isPassed = passes > 0
            passes -= 1
        }
        if line.input == .giveUp, record.refused != true { steps[current].gaveUp = line.clock ?? 0 }
        if currentStep.hasEnded { openTasks = [] }
    }

    private mutating func noteProgress() {
        (secondsWithoutProgress, errorsInARow) = (0, 0)
        mistakes?.failedChecks = 0
    }
}
