import Foundation
import LabEngine
import LabScenes
import LabViews
package import Storage

/// Plays a demonstration to its end without a presenter.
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
        while try playStep() {}
        try display.showEnd(persisted.session)
        return persisted.session.isFinished ? .success : outcome.result == .success ? .failedCheck : outcome.result
    }

    /// Returns whether the next step has begun.
    private mutating func playStep() throws -> Bool {
        try display.page(persisted.session, held: [])
        let step = persisted.session.stepNumber
        let demo = Demo(persisted.session)
        while let action = demo?.next(in: persisted.session) {
            if let notice = action.notice { try display.showLines([notice], word: "notice") }
            let count = persisted.session.journal.lines.count
            if let start = action.start {
                // Without a presenter, only an interrupted input makes the demo leave its script.
                guard demo?.isScript(of: persisted.session) == false else { return false }
                persisted.rewind(to: start)
                continue
            }
            for input in action.inputs { try play(input) }
            switch action.inputs.last {
            case .next: return persisted.session.stepNumber > step
            case .check where !persisted.session.hasPassed(step: step): return false
            default: if persisted.session.journal.lines.count == count { return false }
            }
        }
        return false
    }

    private mutating func play(_ input: Input) throws {
        var line = input.line(isOnlyQuestion: persisted.session.step.quizzes.count == 1)
        if case .runShown(let number) = input { line = persisted.session.step.commands[number - 1].text(entered: [:]) }
        let prompt = Prompt.text(persisted.session, for: line)
        try display.echo(line, prompt: prompt)
        if pause > 0 { Thread.sleep(forTimeInterval: pause) }
        let step = persisted.session.stepNumber
        let effects = try persisted.handle(input, showsProgress: showsProgress).filter { $0 != .echo(line) }
        outcome.note(effects, step: step)
        try display.show(effects, in: persisted.session, promptWidth: TextWidth.of(prompt))
    }
}
