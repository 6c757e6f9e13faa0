package import LabEngine
import LabFormat
import Scenes

/// What a step's `reveal` hides until the learner reaches its card. It leaves out what they have already affected.
package struct HiddenParts {
    /// Parts of the scene, `clock`, and tasks such as `task-check-2`.
    package private(set) var names: [String] = []

    package init(in session: Session, cards: [Card], verdicts: [Verdict], stage: Stage) {
        let step = session.step
        guard !step.revealed.isEmpty, !session.hasEnded(step: step.number) else { return }
        let shown = step.commands.map { $0.text(entered: [:]) }
        let typed = session.typedCommands.filter { !shown.contains($0) }
        names = step.revealed.filter { Reveal(rawValue: $0) == nil }
        if !names.isEmpty, !typed.isEmpty {
            let start = type(of: stage.scene).init(showing: session.stepStartSandbox, focus: stage.focus)
            if !start.isEqual(to: stage.scene) { names = [] }
        }
        if step.reveals(.clock), !typed.contains(where: \.callsWait) { names.append(Reveal.clock.rawValue) }
        // Advice after a failed check must not be hidden.
        if step.reveals(.tasks), !session.showsAdvice {
            let first = verdicts.first { $0.part == .check || $0.part == .exercise }?.id
            names += verdicts.filter { $0.id != first && Self.isUntouched($0) }.map { "task-" + $0.id }
        }
        let started = cards.filter { $0.commands.contains { session.hasRun(line: $0.number) } }.flatMap(names(on:))
        names.removeAll(where: started.contains)
    }

    private static func isUntouched(_ verdict: Verdict) -> Bool {
        switch verdict.part {
        case .check, .fill, .exercise: !verdict.holds
        case .keep: verdict.holds
        case .goal: true
        case .quiz, .constraint: false
        }
    }

    /// The hidden parts that a card introduces.
    package func names(on card: Card) -> [String] {
        guard !names.isEmpty else { return [] }
        var introduced = card.sceneNames + (card.tasks + card.goals).map { "task-" + $0 }
        if card.sceneNames.contains(where: { $0.hasPrefix(Headline.linkName + "/") }) {
            introduced.append(Headline.linkName)
        }
        let isTry = if case .controls = card.action { true } else { false }
        if isTry || card.commands.contains(where: { $0.text(entered: [:]).callsWait }) {
            introduced.append(Reveal.clock.rawValue)
        }
        return names.filter(introduced.contains)
    }
}
