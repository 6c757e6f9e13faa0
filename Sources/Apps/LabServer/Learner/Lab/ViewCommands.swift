import Classroom
import LabEngine
import LabHosting
import LabLibrary
import LabTerminal
import LabViews
import Storage
import SystemIO

/// Shell output that is not part of the attempt: that of a view command, or why a line was rejected.
struct UnrecordedReply: Sendable {
    /// As it was typed; empty for a button.
    let text: String
    let output: ViewOutput
}

struct ViewOutput: Sendable {
    let lines: [String]
    var hasFailed = false
    /// A link below the lines, to a page below the lab's.
    var link: (title: String, part: String)?

    static func failure(_ message: String) -> ViewOutput { ViewOutput(lines: [message], hasFailed: true) }
}

/// Runs the colon commands that only show something, such as `:status`.
struct ViewCommands: Sendable {
    var library: LabSearchPath
    let isPreview: Bool
    /// Nil unless a class grades the lab.
    var enrolment: Enrolment?
    var hasExam = false
    var limits = InputLimits()

    private static let surface = Surface(width: 76)

    private var submitInstructions: String {
        enrolment != nil
            ? "Your work is already handed in, so this file is only a copy."
            : "If you need to hand in your work, use this file."
    }

    private func view(of session: Session) -> SessionView {
        var view = SessionView(session: session, library: library, surface: Self.surface)
        view.limits = limits
        return view
    }

    func output(_ word: String, _ argument: String, in live: LiveAttempt) -> ViewOutput {
        if word == "submit", let notice = enrolment?.limitNotice(forAttempt: live.savedID) {
            return ViewOutput(lines: [notice])
        }
        return output(word, argument, in: live.shown.session)
    }

    private func output(_ word: String, _ argument: String, in session: Session) -> ViewOutput {
        switch word {
        case "quit":
            ViewOutput(lines: ["\(isPreview || !session.hasLab ? "" : "Your work is saved. ")You can close this page."])
        case "help" where argument.isEmpty:
            ViewOutput(lines: SessionHelp(session: session, surface: Self.surface).browserLines())
        case "submit" where hasExam: ViewOutput(lines: ["Your work is already handed in."])
        case "submit" where !isPreview && session.journal.header.isGraded:
            ViewOutput(
                lines: ["\(submitInstructions) It holds your best attempt."],
                link: ("Download submission", SubmissionRoutes.labPart))
        case "status" where session.withholdsVerdicts, "scene" where session.withholdsVerdicts:
            .failure("This command is not available until the exam is released.")
        case "clear": ViewOutput(lines: ["The shell is cleared when the next step starts."])
        case "text" where argument.isEmpty: ViewOutput(lines: ["The step's text is on this page."])
        case "edit": .failure(":edit only works in shardlab run. Here, an exercise has its editor on the page.")
        case "svg": .failure(":svg writes files, so it only works in shardlab run.")
        case "wrong" where isPreview: .failure("Use the buttons above this page to play wrong answers.")
        case "wrong": .failure("Wrong answers can only be played in shardlab preview.")
        default:
            switch view(of: session).lines(word, argument) {
            case .success(let lines): ViewOutput(lines: lines)
            case .failure(let error): .failure(error.message)
            }
        }
    }
}
