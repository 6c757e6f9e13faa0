import Foundation
package import LabLibrary
package import LabViews
package import SystemIO

/// Plays a session with a learner at a terminal, or with the lines of a script.
package struct SessionPlayer {
    let library: LabSearchPath
    /// A file, or `-` for standard input.
    package let script: String?
    let isJSON: Bool
    let isPlain: Bool
    /// Where typed lines are kept for later sessions; nil if they are not.
    let historyPath: String?

    package init(library: LabSearchPath, script: String?, isJSON: Bool, isPlain: Bool, historyPath: String?) {
        self.library = library
        self.script = script
        self.isJSON = isJSON
        self.isPlain = isPlain
        self.historyPath = historyPath
    }
    package let facts = TerminalFacts.now()

    /// Whether somebody types at a terminal.
    package var isTyped: Bool { script == nil && facts.isInputTerminal && facts.isOutputTerminal && !isJSON }

    /// Whether a line may be drawn while something takes long.
    package var showsProgress: Bool { facts.canRedraw(isPlain: isPlain) && !isJSON }

    /// JSON is the same whatever the terminal and the locale.
    package func surface() -> Surface { isJSON ? Surface(isPlain: isPlain) : facts.surface(isPlain: isPlain) }

    package func display(_ call: RunCall) -> any Display {
        isJSON ? JSONDisplay() : TextDisplay(currentSurface: surface, call: call, library: library)
    }

    /// - Parameter comeBack: the call that continues the session, for a learner who stops the program.
    package func play(
        _ session: KeptSession, _ display: any Display, comeBack: String, notice: [String] = []
    ) throws -> ExitStatus {
        if isTyped { StopSignal.watch(comeBack: comeBack) }
        let candidates = CompletionSource()
        let source: any LineSource =
            isTyped ? editor(candidates) : try script.map(ScriptLines.init(path:)) ?? ScriptLines()
        var loop = RunLoop(
            session, library: library, display: display, reader: InputReader(source), surface: surface,
            isScript: !isTyped,
            showsProgress: showsProgress && isTyped, candidates: candidates, notice: notice)
        return try loop.run()
    }

    private func editor(_ candidates: CompletionSource) -> any LineSource {
        if isPlain { return PlainPrompt() }
        return LineEditor(historyPath: historyPath, surface: surface, complete: candidates.words) ?? PlainPrompt()
    }
}
