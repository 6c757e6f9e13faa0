import LabEngine
import LabFormat

/// A written answer as a page sends it.
struct TypedAnswer: Sendable {
    /// Everything that was typed, without control characters.
    let text: String
    /// As much of it as fits.
    let fitted: String
    private let question: QuestionID?
    private let stepID: String?
    private let askDigest: String?

    static let stepField = "step-id"
    static let askField: String = "asked"

    /// - Parameter fields: They name the question.
    init(_ typed: String, fields: FormFields) {
        text = FormFields.message(typed)
        let fits: Bool = text.unicodeScalars.count <= WrittenQuestion.maxCharacters
        fitted = fits ? text : FormFields.message(String(text.unicodeScalars.prefix(WrittenQuestion.maxCharacters)))
        (question, stepID) = (fields["question"].flatMap { QuestionID($0) }, fields[Self.stepField])
        askDigest = fields[Self.askField]
    }

    /// The answer in a form of a lab's page; nil for its other forms.
    init?(form fields: FormFields) {
        guard fields["do"] == LabAction.Kind.write.rawValue else { return nil }
        self.init(fields["text"] ?? "", fields: fields)
    }

    var isTooLong: Bool { fitted.utf8.count < text.utf8.count }

    /// Nil unless one of the first `step` steps of the mode asks it.
    func question(in lab: Lab, mode: String, reached step: Int) -> QuestionID? {
        guard let id = question.flatMap({ lab.writtenQuestion($0, inStep: stepID, asking: askDigest) }) else {
            return nil
        }
        return lab.steps(playedIn: mode).prefix(step).contains { $0.line == lab.steps[id.step - 1].line } ? id : nil
    }

    func question(in session: Session) -> QuestionID? {
        question(in: session.plan.lab, mode: session.plan.mode.rawValue, reached: session.stepNumber)
    }
}
