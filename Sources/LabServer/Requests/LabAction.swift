import LabEngine
import LabFormat
import LabHosting

/// What a form on a lab's page asks for.
struct LabAction: Sendable {
    let fields: FormFields
    let attempt: HostedAttempt
    let look: @Sendable (Session, String, String) -> SiteConfiguration.Look

    /// An answer that belongs to no input of the attempt: it shows something, or says why a line was not understood.
    struct Aside: Sendable {
        let text: String
        let look: SiteConfiguration.Look
    }

    /// Does it; an aside is shown on the page that answers.
    func perform() async throws(HostingError) -> Aside? {
        let live = try await attempt.view().live
        let number = fields.number("number") ?? 1
        switch fields["do"] {
        case "line": return try await type(fields["line"] ?? "", on: live)
        case "play": try await take(blanks + [TypedInput(.runShown(number))], on: live)
        case "fill": try await take(blanks, on: live)
        case "reveal": try await answer(TypedInput(.reveal(number)))
        case "answer": return try await answerQuestion(number, on: live)
        case "check": try await answer(TypedInput(.check))
        case "hint": try await answer(TypedInput(.hint))
        case "undo": try await take([TypedInput(.undo(1))], on: live)
        case "next": try await answer(TypedInput(.next))
        case "solution": try await answer(TypedInput(.solution(run: false)))
        case "demonstrate":
            guard attempt.key.mode == .demo else { throw .forbidden("This action is only available in demo mode.") }
            if let next = live.session.nextDemonstrated { try await answer(TypedInput(next)) }
        case "copy": _ = try await attempt.setTrial(true)
        case "leave-copy": _ = try await attempt.setTrial(false)
        case "again": _ = try await attempt.beginAgain()
        case "replay": _ = try await attempt.view(replaying: true)
        default: return Aside(text: "", look: .init(lines: ["This button is not known here."], hasFailed: true))
        }
        return nil
    }

    /// The part of the page in which one sees what it did, as the end of an address.
    var place: String {
        let number = fields.number("number") ?? 1
        return switch fields["do"] {
        case "play": "#line-\(number)"
        case "answer": "#question-\(number)"
        case "fill", "reveal": "#text"
        case "check", "hint", "undo", "solution": "#tasks"
        case "line": "#shell"
        case "copy", "leave-copy", "demonstrate": "#sandbox"
        default: ""
        }
    }

    private func type(_ line: String, on live: LiveAttempt) async throws(HostingError) -> Aside? {
        let session = live.trial?.session ?? live.session
        switch TypedLine(line, quizzes: session.step.quizzes.count, openQuiz: session.openQuiz) {
        case .empty: return nil
        case .problem(let message): return Aside(text: line, look: .init(lines: [message], hasFailed: true))
        case .view(let word, let argument):
            return try await attempt.read { [look] view in
                Aside(text: line, look: look(view.live.trial?.session ?? view.live.session, word, argument))
            }
        case .input(let input):
            try await take([TypedInput(input, text: line)], on: live)
            return nil
        }
    }

    /// The texts of the form for the step's blanks.
    private var blanks: [TypedInput] {
        fields.numbered("blank-").filter { !$1.isEmpty }.map { TypedInput(blank: $0, $1) }
    }

    private func answerQuestion(_ number: Int, on live: LiveAttempt) async throws(HostingError) -> Aside? {
        let chosen = fields.all("choice")
        let text = chosen.isEmpty ? fields["value"] ?? "" : chosen.joined(separator: ",")
        guard !text.isEmpty else {
            return Aside(text: "", look: .init(lines: ["Choose an answer first."], hasFailed: true))
        }
        let input = Input.answer(number, text)
        try await answer(
            TypedInput(input, text: input.line(isOnlyQuestion: live.session.step.quizzes.count == 1)))
        return nil
    }

    /// Takes inputs on the copy, if the learner tries something there and all of them work on it.
    private func take(_ inputs: [TypedInput], on live: LiveAttempt) async throws(HostingError) {
        if version.isOnCopy {
            guard inputs.allSatisfy(\.worksOnCopy) else { throw .notOnCopy }
            _ = try await attempt.tryOut(inputs, version: version)
        } else {
            _ = try await attempt.answer(inputs, version: version)
        }
    }

    private func answer(_ input: TypedInput) async throws(HostingError) {
        guard !version.isOnCopy else { throw .notOnCopy }
        _ = try await attempt.answer([input], version: version)
    }

    /// What the page showed from which the form comes.
    private var version: PageVersion { PageVersion(number: fields.number("n") ?? 0) }
}

extension TypedInput {
    /// Only commands and what prepares them; points are earned on the real sandbox.
    fileprivate var worksOnCopy: Bool {
        switch input {
        case .command, .runShown, .fill, .undo: true
        default: false
        }
    }
}
