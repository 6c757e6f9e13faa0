import LabEngine
import LabViews

/// The result of a check: parts that hold in short, others with their reasons.
struct VerdictText {
    let surface: Surface

    private static let maxTitleWidth = 36

    func lines(_ verdicts: [Verdict]) -> [String] {
        surface.isPlain ? spoken(verdicts) : drawn(verdicts)
    }

    private func drawn(_ verdicts: [Verdict]) -> [String] {
        let held = verdicts.filter(\.holds).map { surface.paint("[x]", .boldGreen) + " " + title($0) }
        let open = verdicts.filter { !$0.holds }
        let width = min(open.map { TextWidth.of(title($0)) }.max() ?? 0, Self.maxTitleWidth)
        let first = held.isEmpty ? [] : GoalLine.flow(held, head: "", gap: "   ", surface)
        return first + open.flatMap { failed($0, titleWidth: width) }
    }

    private func failed(_ verdict: Verdict, titleWidth: Int) -> [String] {
        let head = surface.paint("[ ]", .boldRed) + " "
        let texts = verdict.reasons.flatMap { text($0.assertion) + $0.details.flatMap(text) }
        let widest = texts.map { TextWidth.of($0) }.max() ?? 0
        // In a narrow window the reasons stand below the title.
        if surface.isWindow, titleWidth + 6 + widest > surface.width { return below(verdict, head + title(verdict)) }
        let indent = String(repeating: " ", count: titleWidth + 6)
        var lines: [String] = []
        for reason in verdict.reasons {
            var rows = text(reason.assertion).map { surface.paint($0, .cyan) }
            rows += reason.details.flatMap(text)
            if lines.isEmpty {
                let title = title(verdict)
                if TextWidth.of(title) > titleWidth {
                    lines.append(head + title)
                } else {
                    lines.append(head + title.padded(to: titleWidth + 2) + (rows.isEmpty ? "" : rows.removeFirst()))
                }
            }
            lines += rows.map { indent + $0 }
            lines += message(reason)
        }
        return lines.isEmpty ? [head + title(verdict)] : lines
    }

    private func below(_ verdict: Verdict, _ title: String) -> [String] {
        var lines = surface.sentence(title, rest: "    ")
        for reason in verdict.reasons {
            let assertion = text(reason.assertion).flatMap { surface.command($0, indent: 4) }
            lines += assertion.map { "    " + surface.paint($0, .cyan) }
            lines += reason.details.flatMap(text).flatMap { surface.sentence("    " + $0) }
            lines += message(reason)
        }
        return lines
    }

    private func message(_ reason: Reason) -> [String] {
        guard let message = reason.terminalAdvice else { return [] }
        return TextWrapping.wrap(
            TerminalText.clean(message), width: surface.width, first: "    ", rest: "    "
        ).map { surface.paint($0, .yellow) }
    }

    private func spoken(_ verdicts: [Verdict]) -> [String] {
        verdicts.flatMap { verdict -> [String] in
            if verdict.holds { return ["Holds: \(title(verdict))"] }
            let reasons = verdict.reasons.flatMap { reason in
                text(reason.assertion) + reason.details.flatMap(text) + message(reason)
            }
            return ["Does not hold: \(title(verdict))"] + reasons.map { $0.hasPrefix(" ") ? $0 : "    \($0)" }
        }
    }

    private func title(_ verdict: Verdict) -> String {
        let title = TerminalText.cleanLine(verdict.title)
        if verdict.part == .quiz {
            return surface.isPlain ? "question: \(title)" : "question: \(title)".cutAtWord(to: Self.maxTitleWidth)
        }
        return verdict.part == .goal && verdict.of > 0 ? "\(title) (\(verdict.points) of \(verdict.of))" : title
    }

    private func text(_ text: String) -> [String] {
        text.isEmpty ? [] : TerminalText.clean(text).split(separator: "\n").map(String.init)
    }
}

extension String {
    /// At most `width` cells, cut where a word ends.
    fileprivate func cutAtWord(to width: Int) -> String {
        guard TextWidth.of(self) > width else { return self }
        var kept = ""
        for word in split(separator: " ") {
            let longer = kept.isEmpty ? String(word) : "\(kept) \(word)"
            guard TextWidth.of(longer) <= width - 3 else { break }
            kept = longer
        }
        while let last = kept.last, ".,;:".contains(last) { kept.removeLast() }
        return kept.isEmpty ? cut(to: width) : kept + "..."
    }
}
