package import LabEngine

/// Shows a session: as text for a learner, or as JSON for a program.
package protocol Display {
    /// The first thing that is shown.
    func welcome(_ session: Session) throws
    /// A step's page.
    func page(_ session: Session, held: Set<String>) throws
    /// Shows an input that was not typed at a terminal, so that a transcript is complete.
    func echo(_ line: String, prompt: String) throws
    /// `promptWidth` is the width of the prompt, if the learner's line is the last on the screen.
    func show(_ effects: [Effect], in session: Session, promptWidth: Int?) throws
    /// Shows the output of a session command such as `:status`.
    func showLines(_ lines: [String], word: String) throws
    /// Reports an input that was not understood.
    func problem(_ message: String) throws
    func showEnd(_ session: Session) throws
}
