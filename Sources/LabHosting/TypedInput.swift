package import LabEngine

/// An input that a page asks for.
package struct TypedInput: Sendable {
    package let input: Input
    /// As it was typed, or as the learner would type what a button does.
    package let text: String
    /// Whether it is left out where the blank holds this text already.
    private let isBlankOfForm: Bool

    package init(_ input: Input, text: String? = nil) {
        self.input = input
        self.text = text ?? input.line()
        isBlankOfForm = false
    }

    /// The text of a blank, sent with the form that it belongs to.
    package init(blank number: Int, _ text: String) {
        input = .fill(number, text)
        self.text = input.line()
        isBlankOfForm = true
    }

    fileprivate func isDone(in session: Session) -> Bool {
        guard isBlankOfForm, case .fill(let number, let text) = input else { return false }
        return session.state.entered[number] == text
    }
}

extension Session {
    /// What is still to be done of the inputs that a page asks for, which showed the session after `count` inputs.
    ///
    /// A browser may send a form twice, and the server may end between its inputs: what the journal has already is not
    /// repeated, and nothing follows a refused input. Nil if the journal has other inputs since.
    func remaining(of inputs: [TypedInput], after count: Int) -> [TypedInput]? {
        guard (0...journal.lines.count).contains(count) else { return nil }
        var rest = inputs[...]
        for line in journal.lines.dropFirst(count) {
            guard let place = rest.firstIndex(where: { $0.input == line.input }) else { return nil }
            rest = line.record.refused == true ? [] : rest[(place + 1)...]
        }
        return rest.filter { !$0.isDone(in: self) }
    }
}
