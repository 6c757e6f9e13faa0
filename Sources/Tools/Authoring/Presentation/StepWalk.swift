import LabEngine
import LabSandbox
import LabScenes
import LabShell
import Scenes

/// What a learner sees of a step: on entry, after each shown command, and after the first solution.
struct StepWalk {
    struct View {
        /// When the view was taken, for messages: "after the solution".
        let when: String
        let session: Session
        let verdicts: [Verdict]
        let stage: Stage

        init(_ session: Session, _ when: String) {
            self.when = when
            self.session = session
            verdicts = session.verdictsWithAdvice
            stage = Stage(session, verdicts: verdicts)
        }
    }

    let entry: View
    private(set) var afterShownCommands: [View] = []
    let solved: View
    /// The scene's subjects at any time, also inside a `fork`.
    private(set) var subjects: Set<String> = []
    /// Each input of the walk, with the session that handled it.
    private(set) var inputs: [(before: Session, input: Input)] = []

    var step: StepPlan { entry.session.step }
    var views: [View] { [entry] + afterShownCommands + [solved] }

    init(entering session: Session) {
        entry = View(session, "when the step begins")
        var player = Player(session, scene: type(of: entry.stage.scene))
        for move in session.demonstration { player.play(move) }
        solved = View(player.session, "after the solution")
        subjects = player.subjects
        inputs = player.inputs
        runShownCommands()
    }

    private mutating func runShownCommands() {
        var player = Player(entry.session, scene: type(of: entry.stage.scene))
        for quiz in step.quizzes where quiz.predict { player.play(.answer(quiz)) }
        for command in step.commands {
            for blank in step.blanks where command.blanks.contains(blank.number) { player.play(.fill(blank)) }
            player.handle(.runShown(command.number))
            afterShownCommands.append(View(player.session, "after shown command \(command.number)"))
        }
        subjects.formUnion(player.subjects)
        inputs += player.inputs
    }

    /// The session at the start of the next step; nil after the last one, or if the solution does not pass.
    var next: Session? {
        var session = solved.session
        _ = session.handle(.check)
        _ = session.handle(.next)
        return session.stepNumber > step.number ? session : nil
    }
}

/// Handles inputs, and collects the subjects that the scene has along the way.
private struct Player {
    private(set) var session: Session
    private(set) var subjects: Set<String>
    private(set) var inputs: [(before: Session, input: Input)] = []
    private let scene: any Scene.Type

    init(_ session: Session, scene: any Scene.Type) {
        self.session = session
        self.scene = scene
        subjects = Set(scene.subjects(in: session.state.sandbox))
    }

    mutating func play(_ move: Move) {
        if let input = session.input(for: move) { handle(input) }
    }

    mutating func handle(_ input: Input) {
        inputs.append((session, input))
        var inForks: [String] = []
        let spectator = Spectator(observesTime: false) { [scene] _, sandbox in
            inForks += scene.subjects(in: copy sandbox)
        }
        _ = session.handle(input, spectator: spectator)
        subjects.formUnion(inForks + scene.subjects(in: session.state.sandbox))
    }
}
