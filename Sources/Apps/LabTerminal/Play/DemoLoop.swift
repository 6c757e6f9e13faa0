import Foundation
import LabEngine
import LabViews
package import Storage

/// Plays each step's first solution, checks it and continues, pausing before each command for the viewer.
package struct DemoLoop {
    private(set) var persisted: PersistedSession
    package let display: any Display
    /// The pause before each command, in seconds; 0 without a terminal.
    let pause: Double
    package let showsProgress: Bool

    private var outcome = ScriptOutcome()

    package init(_ persisted: PersistedSession, display: any Display, pause: Double, showsProgress: Bool) {
        self.persisted = persisted
        self.display = display
        self.pause = pause
        self.showsProgress = showsProgress
    }

    package mutating func run() throws -> PlayResult {
        try display.welcome(persisted.session)
        while true {
            try display.page(persisted.session, held: [])
            for move in persisted.session.demonstration {
                if let input = persisted.session.input(for: move) { try play(input) }
            }
            try play(.check)
            guard persisted.session.hasPassed(step: persisted.session.stepNumber) else { break }
            let step = persisted.session.stepNumber
            if step == persisted.session.plan.steps.count { break }
            try play(.next)
            guard persisted.session.stepNumber > step else { break }
        }
        try display.showEnd(persisted.session)
        return persisted.session.isFinished ? .success : outcome.result == .success ? .failedCheck : outcome.result
    }

    private mutating func play(_ input: Input) throws {
        let prompt = Prompt.text(persisted.session)
        try display.echo(input.line(isOnlyQuestion: persisted.session.step.quizzes.count == 1), prompt: prompt)
        if pause > 0 { Thread.sleep(forTimeInterval: pause) }
        let step = persisted.session.stepNumber
        let effects = try persisted.handle(input, showsProgress: showsProgress)
        outcome.note(effects, step: step)
        try display.show(effects, in: persisted.session, promptWidth: TextWidth.of(prompt))
    }
}
