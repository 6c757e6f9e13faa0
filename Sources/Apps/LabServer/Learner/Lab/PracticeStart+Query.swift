import LabHosting

extension PracticeStart {
    /// Nil without a step.
    package init?(step: String?, answer: String?) {
        guard let step = step.flatMap({ Int($0) }), step > 0 else { return nil }
        self.init(step: step, answer: answer.flatMap(Answer.init))
    }

    var query: [(String, String)] { [("from", "\(step)")] + (answer.map { [("play", $0.text)] } ?? []) }
}

extension PracticeStart.Answer {
    /// `solution`, or `wrong2` for the second wrong answer.
    init?(_ text: String) {
        if text == "solution" {
            self = .solution
        } else if text.hasPrefix("wrong"), let number = Int(text.dropFirst(5)), number > 0 {
            self = .wrong(number)
        } else {
            return nil
        }
    }

    package var text: String {
        switch self {
        case .solution: "solution"
        case .wrong(let number): "wrong\(number)"
        }
    }
}
