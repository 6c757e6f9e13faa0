import LabFormat
import LabShell
import ShellSyntax

/// A command of a solution or a wrong answer, as written in the lab's file.
struct RouteCommand: Sendable, Hashable {
    let text: String
    let lines: ClosedRange<Int>
    let notes: [CommandNote]
    /// The expected output of the command's block.
    let output: ExpectedOutput?

    var isWait: Bool { text.hasPrefix("wait(") }
    /// A note on a listener allows it to fail.
    var isListener: Bool { text.hasPrefix("events.on(") }

    /// The words of its `// fails:` comment.
    var expectedError: String? {
        for case .fails(let words) in notes.map(\.kind) { return words }
        return nil
    }

    /// Whether the lab says that the command fails, by a comment or by an `output` that names the error.
    func mayFail(with error: String) -> Bool {
        if let expectedError { return error.contains(expectedError) }
        let name = error.prefix { $0 != ":" && $0 != "[" }
        return !name.isEmpty && output?.text.contains(name) == true
    }
}

extension StepProof {
    var shownCommands: [RouteCommand] {
        (block?.shells ?? []).flatMap { commands($0.fragment, $0.notes, $0.output) }
    }

    /// The commands of a route in the order in which it plays them.
    func commands(of route: Route) -> [RouteCommand] {
        guard let step = block, !route.isFileText else { return [] }
        if route.isOwn { return shownCommands }
        if let index = self.step.wrongs.firstIndex(of: route) {
            return commands(step.wrongs[index].fragment, step.wrongs[index].notes, nil)
        }
        guard let index = self.step.solutions.firstIndex(of: route) else { return [] }
        let solution = step.solutions[index - (self.step.solutions.count - step.solutions.count)]
        return commands(solution.fragment, solution.notes, nil)
    }

    private func commands(_ fragment: Fragment, _ notes: [CommandNote], _ output: OutputBlock?) -> [RouteCommand] {
        let words = Substitution(entry.plan.variables)
        let text = words.shell(fragment.filled)
        let expected = output.map { ExpectedOutput(text: words.text($0.text), line: $0.line) }
        let source = SourceText(text)
        // The lab was planned with these commands, so they parse.
        return ((try? CommandSplit.ranges(text)) ?? []).map { range in
            let first = fragment.line + source.line(of: range.lowerBound) - 1
            let last = fragment.line + source.line(of: max(range.lowerBound, range.upperBound - 1)) - 1
            let lines = first...max(first, last)
            return RouteCommand(
                text: source.slice(SourceSpan(start: range.lowerBound, end: range.upperBound)), lines: lines,
                notes: notes.filter { lines.contains($0.line) }, output: expected)
        }
    }
}
