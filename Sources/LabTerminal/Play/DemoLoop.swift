import Foundation
import LabEngine
import LabViews
package import SystemIO

/// Plays each step's first solution, checks it and continues, pausing before each command for the viewer.
package struct DemoLoop {
    private(set) var kept: KeptSession
    package let display: any Display
    /// Seconds before each command; none without a terminal.
    let pause: Double
    package let showsProgress: Bool

    private var outcome = ScriptOutcome()

    package init(_ kept: KeptSession, display: any Display, pause: Double, showsProgress: Bool) {
        self.kept = kept
        self.display = display
        self.pause = pause
        self.showsProgress = showsProgress
    }

    package mutating func run() throws -> ExitStatus {
        try display.welcome(kept.session)
        while true {
            try display.page(kept.session, held: [])
            for move in kept.session.demonstration {
                if let input = kept.session.input(for: move) { try play(input) }
            }
            try play(.check)
            guard kept.session.hasPassed(step: kept.session.stepNumber) else { break }
            let step = kept.session.stepNumber
            if step == kept.session.plan.steps.count { break }
            try play(.next)
            guard kept.session.stepNumber > step else { break }
        }
        try display.farewell(kept.session)
        return kept.session.isFinished ? .success : outcome.status == .success ? .failed : outcome.status
    }

    private mutating func play(_ input: Input) throws {
        let prompt = Prompt.text(kept.session)
        try display.echo(input.line(isOnlyQuestion: kept.session.step.quizzes.count == 1), prompt: prompt)
        if pause > 0 { Thread.sleep(forTimeInterval: pause) }
        let step = kept.session.stepNumber
        let effects = try ProgressLine.during("working", isShown: showsProgress) { try kept.handle(input) }
        outcome.note(effects, step: step)
        try display.show(effects, in: kept.session, promptWidth: TextWidth.of(prompt))
    }
}
