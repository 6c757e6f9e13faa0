package import LabEngine
import LabFormat
package import LabLibrary
package import LabViews
import SimKernel
package import Storage
package import SystemIO

/// Handles the read-only session commands. They are not recorded as inputs.
package struct SessionView {
    package let session: Session
    let library: LabSearchPath
    package let surface: Surface
    /// Whether a step that was given up shows its solution.
    var allowsSolutions = false
    package var limits = InputLimits()

    package init(session: Session, library: LabSearchPath, surface: Surface) {
        self.session = session
        self.library = library
        self.surface = surface
    }

    package func lines(_ word: String, _ argument: String) -> Result<[String], PlainError> {
        switch word {
        case "text": more(argument)
        case "status": .success(StatusPage(session: session, surface: surface).lines())
        case "scene":
            ScenePage(
                session: session, surface: surface, allowsCheckRuns: limits.allowsCheckRuns,
                allowsRequests: limits.allowsRequests
            ).lines(argument)
        case "dashboard": DashboardPage(session: session, surface: surface).lines(argument)
        case "chart": ChartPage(session: session, surface: surface).lines(argument)
        case "topology": .success(TopologyPage(session: session, surface: surface).lines())
        case "replication": .success(ReplicationPage(session: session, surface: surface).lines())
        case "timeline": TimelinePage(session: session, surface: surface).lines(argument)
        case "explain": ExplainPage(session: session, surface: surface).lines(argument)
        case "stages": StagesPage(session: session, surface: surface).lines(argument)
        case "file": FilePage(session: session, surface: surface, limits: limits).lines(argument)
        case "svg":
            PictureFile(session: session, surface: surface, allowsRequests: limits.allowsRequests).lines(argument)
        case "submit": .success(submitting)
        case "help": help(argument)
        default: .failure(PlainError("Unknown command \":\(word)\". Type :help for a list."))
        }
    }

    private var submitting: [String] {
        let header = session.journal.header
        guard header.isGraded else {
            return ["Demonstrations and practice are not graded, so there is nothing to submit."]
        }
        return surface.invitation("To write your submission file, type :quit and run:", "shardlab submit \(header.lab)")
    }

    /// A term of the lab, a name of the shell, or both; else a term of another lab.
    private func help(_ name: String) -> Result<[String], PlainError> {
        let terms = TermHelp(session: session, library: library, surface: surface)
        guard !name.isEmpty else { return .success(SessionHelp(session: session, surface: surface).lines()) }
        let own = terms.own(name)
        switch ShellHelp(session: session).lines(name) {
        case .success(let lines):
            return .success((own.map { $0 + [""] } ?? []) + HelpLines.broken(lines, on: surface))
        case .failure(let problem):
            if let found = own ?? terms.any(name) { return .success(found) }
            let all = TermHelp.terms(of: session)
            let known = all.isEmpty ? "" : " Terms in this lab: \(all.joined(separator: ", "))."
            return .failure(PlainError(problem.message + known))
        }
    }

    /// The source of the step's helpers, which its page may hide.
    private var given: Result<[String], PlainError> {
        let sources = session.step.nodes.compactMap { if case .given(let source, _) = $0 { source } else { nil } }
        guard !sources.isEmpty else { return .failure(PlainError("This step defines no helpers.")) }
        return .success(sources.flatMap { ProseView(surface: surface).code($0, language: "mongosh") })
    }

    /// An earlier step by its number, the introduction, or a text that a step names.
    private func more(_ argument: String) -> Result<[String], PlainError> {
        if argument == "intro" { return .success(IntroPage(session: session, surface: surface).lines()) }
        if argument == "given" { return given }
        if let number = Int(argument), let step = session.plan.steps.first(where: { $0.number == number }) {
            guard number <= session.stepNumber else {
                return .failure(
                    PlainError("You have not reached step \(number) yet. This is step \(session.stepNumber)."))
            }
            return .success(
                ReachedStep(session: session, step: step, surface: surface, allowsSolutions: allowsSolutions).lines())
        }
        let enhancements = session.plan.enhancements
        let showsAnswers = argument.hasSuffix(" answers")
        let name = showsAnswers ? String(argument.dropLast(" answers".count)) : argument
        if let found = session.plan.enhancement(name) {
            let prose = ProseView(session, surface: surface).reading(found)
            return .success(EnhancementPage(enhancement: found, prose: prose, showsAnswers: showsAnswers).lines())
        }
        let known = enhancements.map(\.id).joined(separator: ", ")
        return .failure(
            PlainError(
                "There is no text \"\(argument)\". Type :text, :text intro, :text N for step N"
                    + (known.isEmpty ? "." : ", or :text followed by one of: \(known).")))
    }
}
