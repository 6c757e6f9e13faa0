import LabEngine
import LabFormat
import LabLibrary
import SystemIO

/// `:wrong "title"`: an author plays a wrong answer of the lab.
enum WrongAnswer {
    /// The moves of the wrong answer. Graded work refuses this, because a wrong answer reveals much of the right one.
    static func moves(_ argument: String, in session: Session) -> Result<[Move], PlainError> {
        guard session.identity.isPractice else {
            return .failure(
                PlainError(
                    ":wrong is only available in practice. Start with: "
                        + RunCall(lab: session.plan.lab.id, step: session.stepNumber).text))
        }
        let title = argument.trimmingPrefix("\"").split(separator: "\"").first.map(String.init) ?? ""
        if let moves = session.moves(ofWrongAnswer: title) { return .success(moves) }
        guard !session.wrongAnswers.isEmpty else { return .failure(PlainError("This step has no wrong answers.")) }
        let known = session.wrongAnswers.map { "\"\($0)\"" }.joined(separator: ", ")
        return .failure(
            PlainError((title.isEmpty ? "" : "There is no wrong answer \"\(title)\". ") + "This step has: \(known).")
        )
    }
}
