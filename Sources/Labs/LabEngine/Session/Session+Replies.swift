/// The response to the latest run of a shown command, whether it was chosen or typed.
package struct LineReply: Sendable, Hashable {
    /// The input's position in the journal, from 1.
    package let input: Int
    /// Its output and its error.
    package let effects: [Effect]
    /// Whether it has an error that the lab does not expect.
    package let hasFailed: Bool
}

extension Session {
    /// Nil unless the shown command, counted from 1, has run.
    package func reply(toLine number: Int) -> LineReply? {
        hasRun(line: number) ? records[current].replies[number] : nil
    }

    /// - Parameter shown: The shown command that has run. If there is none, a failed one may have been typed again.
    mutating func keepReply(_ effects: [Effect], to shown: ShownCommand?, spelledAs spelling: CommandSpelling) {
        let failed: [Int] = records[current].replies.filter(\.value.hasFailed).keys.sorted()
        guard let number = shown?.number ?? failed.first(where: { spelling.matches(step.commands[$0 - 1]) }) else {
            return
        }
        let hasFailed: Bool = effects.compactMap(\.failureText).contains {
            guard let command = RoutePlayer(entry: self).shownCommands[number: number] else { return true }
            return !command.mayFail(with: $0)
        }
        records[current].replies[number] = LineReply(
            input: journal.lines.count + 1, effects: effects, hasFailed: hasFailed)
    }
}
