import LabEngine
import LabFormat

/// Explains the errors in solutions and wrong answers.
extension StepProof {
    /// No more shown commands than this are tried one by one.
    private static let maxSkippedCommands = 8

    /// A wrong answer whose command fails by accident does not test what its author thinks.
    func undeclaredError(among errors: [MoveFailure], of route: Route) -> String? {
        guard !errors.isEmpty else { return nil }
        let commands = player.commands(of: route)
        for error in errors where !player.isExpected(error, commands) {
            guard let place = error.command, commands.indices.contains(place) else { continue }
            let line = commands[place].lines.lowerBound
            let text =
                "The command on line \(entry.plan.lab.testFile?.line(line) ?? line) fails, so the checks do not see "
                + "its effect: \(RoutePlayer.withRemedy(error.text))"
            return adding(skippedCommandsOf: route, to: text)
        }
        return nil
    }

    /// Names the shown commands that a failing route lacks, if it gets further with them.
    func adding(skippedCommandsOf route: Route?, to message: String) -> String {
        guard let route, !route.isOwn, !route.isFileText else { return message }
        let skipped = player.shownCommands.map(\.text).filter { !route.commands.contains($0) }
        guard !skipped.isEmpty else { return message }
        let errors = errorCount(of: route, after: [])
        let candidates = skipped.prefix(Self.maxSkippedCommands).map { [$0] } + [skipped]
        guard errors > 0, let needed = candidates.first(where: { errorCount(of: route, after: $0) < errors }) else {
            return message
        }
        let names = needed.map { "`\(Self.shortened($0))`" }.joined(separator: ", ")
        return message + "\nThe step's shown commands do not run before this block. Start it with \(names)."
    }

    private func errorCount(of route: Route, after commands: [String]) -> Int {
        var session = entry
        let longer = Route(commands: commands + route.commands, name: route.name, line: route.line)
        return session.playEach(step.moves(longer)).count { ($0.command ?? -1) >= commands.count }
    }
}
