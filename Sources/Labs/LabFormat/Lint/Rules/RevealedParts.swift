import Wording

/// Checks that something in a step brings out each part that its `reveal` hides.
enum RevealedParts: LabRule {
    static func check(_ linted: LintedLab) {
        for (index, step) in linted.lab.steps.enumerated() where !step.revealed.isEmpty {
            let linked = linted.lab.spotlights(ofStep: step.id, withIntro: index == 0) { $0 }.map(\.name)
            let known = linked + Reveal.allCases.map(\.rawValue)
            for part in step.revealed {
                if !known.contains(part.name) {
                    linted.findings.report(
                        .value, at: part.position, "No card of this step introduces `\(part.name)`",
                        didYouMean(part.name, in: known) ?? "Link to it, as in `[text](scene:\(part.name))`")
                } else if Reveal(rawValue: part.name) == .scene, !step.views.contains(where: \.replacesScene) {
                    linted.findings.report(
                        .value, at: part.position, "Nothing takes the place of the scene until it is revealed",
                        "Add `place: scene` to a chart or table")
                }
            }
        }
    }
}
