import LabEngine
import LabFormat
import LabHosting
import LabShell

/// One line that says what the last input led to; screen readers read it out.
struct StatusLine {
    let page: LabPage

    var text: String {
        if let running = page.running { return "Running: \(Self.short(running))" }
        if let problem = page.problem { return problem }
        if let aside = page.reply { return Self.short(aside.output.lines.first ?? "Done.") }
        guard let last = (page.live.trial?.exchanges ?? page.live.exchanges).last else { return standing }
        let words = last.effects.compactMap(Self.words).first ?? (last.isCheck ? checked : nil)
        return page.live.trial == nil
            ? [words ?? Self.answer(in: last), standing].joined(separator: " ")
            : "On the copy: \(words ?? Self.answer(in: last))"
    }

    /// After a check that has not just passed the step.
    private var checked: String {
        let session = page.live.session
        guard session.hasPassed(step: session.stepNumber) else { return "This step has not passed yet." }
        return "This step has \(session.points(ofStep: session.stepNumber).points) of \(session.step.points) points."
    }

    /// How far the step is, and what to do when nothing is missing.
    private var standing: String {
        let session = page.live.session
        let isLast = session.stepNumber == session.plan.steps.count
        if session.plan.mode != .demo, session.hasPassed(step: session.stepNumber) {
            if session.wouldRaiseScore(with: page.live.currentVerdicts) {
                return "Your result is better now: press Check for the points."
            }
            return isLast ? "" : "Press Next for step \(session.stepNumber + 1)."
        }
        let verdicts = page.live.currentVerdicts
        guard !verdicts.isEmpty else {
            return isLast ? "This step is for reading." : "Read this step, then press Next."
        }
        let done = verdicts.count(where: \.holds)
        let isReady = verdicts.allSatisfy { $0.holds || $0.part == .goal } && session.plan.mode != .demo
        return "\(done) of \(verdicts.count) tasks are done\(isReady ? ": press Check" : "")."
    }

    /// What matters of an effect; nil for those that others say more about.
    private static func words(_ effect: Effect) -> String? {
        switch effect {
        case .error(let error, _): short(error.text)
        case .failed(let text): short(text)
        case .refused(let refusal): short(refusal.pageText)
        case .broken(let title, _): "No longer kept: \(title)."
        case .passed(let step, _): "Step \(step) passed."
        case .entered(let step): "Step \(step) begins."
        case .finished: "The lab is done."
        case .answered(_, let right, _): right.map { $0 ? "Right." : "Not right." } ?? "Noted."
        case .undone(let inputs): short("Undone: \(inputs.joined(separator: ", ")).")
        case .hint(let number, let count, _, _): "Hint \(number) of \(count)."
        case .revealed(let blank, _, _): "Blank \(blank) is filled in."
        case .solution: "The solution is shown."
        case .output, .echo, .verdicts, .points, .filled: nil
        }
    }

    /// A short answer itself.
    private static func answer(in exchange: Exchange) -> String {
        let texts = exchange.effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } }
        guard let text = texts.last else { return "Done." }
        let lines = text.split(separator: "\n")
        guard lines.count == 1, text.count <= 160 else { return "The shell shows the answer." }
        return text.last.map { ".!?".contains($0) } == true ? text : text + "."
    }

    private static func short(_ text: String) -> String {
        let line = String(text.prefix { $0 != "\n" })
        return line.count > 160 ? line.prefix(157) + "..." : line
    }
}

extension Exchange {
    fileprivate var isCheck: Bool { effects.contains { if case .verdicts = $0 { true } else { false } } }
}
