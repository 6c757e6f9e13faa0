package import LabEngine
import LabFormat
package import LabLibrary
package import LabViews
import SimKernel
package import SystemIO

/// Answers words that only show something; they are not inputs and change nothing.
package struct SessionView {
    package let session: Session
    let library: LabSearchPath
    package let surface: Surface

    package init(session: Session, library: LabSearchPath, surface: Surface) {
        self.session = session
        self.library = library
        self.surface = surface
    }

    package func lines(_ word: String, _ argument: String) -> Result<[String], Problem> {
        switch word {
        case "text": more(argument)
        case "status": .success(StatusPage(session: session, surface: surface).lines())
        case "chart": ChartPage(session: session, surface: surface).lines(argument)
        case "topology": .success(TopologyPage(session: session, surface: surface).lines())
        case "replication": .success(ReplicationPage(session: session, surface: surface).lines())
        case "timeline": TimelinePage(session: session, surface: surface).lines(argument)
        case "explain": ExplainPage(session: session, surface: surface).lines(argument)
        case "svg": PictureFile(session: session, surface: surface).lines(argument)
        case "help": help(argument)
        default: .failure(Problem("There is no \":\(word)\". Type :help."))
        }
    }

    /// A term of the lab, a name of the shell, or both; else a term of another lab.
    private func help(_ name: String) -> Result<[String], Problem> {
        let terms = TermHelp(session: session, library: library, surface: surface)
        guard !name.isEmpty else { return .success(SessionHelp(session: session, surface: surface).lines()) }
        let own = terms.own(name)
        switch ShellHelp(session: session).lines(name) {
        case .success(let lines):
            return .success((own.map { $0 + [""] } ?? []) + HelpLines.broken(lines, on: surface))
        case .failure(let problem):
            if let found = own ?? terms.any(name) { return .success(found) }
            let all = TermHelp.terms(of: session)
            let known = all.isEmpty ? "" : " Terms of this lab: \(all.joined(separator: ", "))."
            return .failure(Problem(problem.message + known))
        }
    }

    /// An earlier step by its number, the introduction, or a text that a step names.
    private func more(_ argument: String) -> Result<[String], Problem> {
        if argument == "intro" { return .success(IntroPage(plan: session.plan, surface: surface).lines()) }
        if let number = Int(argument), let step = session.plan.steps.first(where: { $0.number == number }) {
            guard number <= session.stepNumber else {
                return .failure(Problem("Step \(number) comes later. This is step \(session.stepNumber)."))
            }
            return .success(ReachedStep(session: session, step: step, surface: surface).lines())
        }
        let enhancements = session.plan.enhancements
        let showsAnswers = argument.hasSuffix(" answers")
        let name = showsAnswers ? String(argument.dropLast(" answers".count)) : argument
        if let found = enhancements.first(where: { $0.id == name }) {
            let page = EnhancementPage(
                enhancement: found, surface: surface, substitute: session.plan.replaced, showsAnswers: showsAnswers)
            return .success(page.lines())
        }
        let known = enhancements.map(\.id).joined(separator: ", ")
        return .failure(
            Problem(
                "There is no text \"\(argument)\". Type :text, :text intro, :text and the number of a step"
                    + (known.isEmpty ? "." : ", or :text and one of: \(known).")))
    }
}
