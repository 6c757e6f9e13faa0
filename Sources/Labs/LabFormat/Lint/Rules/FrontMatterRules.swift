/// Checks that the steps' minutes add up to the lab's.
enum MinutesSum: LabRule {
    static func check(_ linted: LintedLab) {
        let lab = linted.lab
        guard let position = lab.minutesPosition, !lab.steps.isEmpty, !lab.steps.contains(where: \.isIncomplete) else {
            return
        }
        let sum = lab.steps.reduce(0) { $0 + $1.minutes }
        guard sum != lab.minutes else { return }
        linted.findings.report(
            .minutes, at: position, "The lab has `minutes: \(lab.minutes)`, but its steps add up to \(sum)",
            "Write `minutes: \(sum)`, or change the steps")
    }
}

/// Checks that a step's modes are among its lab's.
enum StepModes: LabRule {
    static func check(_ linted: LintedLab) {
        let modes = linted.lab.modes
        guard !modes.isEmpty else { return }
        for step in linted.lab.steps {
            for mode in step.modes where !modes.contains(mode) {
                linted.findings.report(
                    .stepModes, atLine: step.line,
                    "This step uses the mode `\(mode.rawValue)`, which the lab does not list",
                    "Add it to the lab's `modes`, or remove it from the step")
            }
        }
    }
}

/// Checks that a lab's prerequisites exist and do not include the lab itself.
enum Prerequisites: LabRule {
    static func check(_ linted: LintedLab) {
        for reference in linted.lab.prerequisites where reference.name == linted.lab.id {
            linted.findings.report(.unknownLab, at: reference.position, "The lab requires itself", "Remove it")
        }
        guard let known = linted.index?.labs else { return }
        for reference in linted.lab.prerequisites where !known.contains(reference.name) {
            let remedy = didYouMean(reference.name, in: known) ?? "Use the form topic/name"
            linted.findings.report(.unknownLab, at: reference.position, "Unknown lab `\(reference.name)`", remedy)
        }
    }
}

/// Checks that a step's enhancement is defined in a topic's enhancement file.
enum EnhancementReferences: LabRule {
    static func check(_ linted: LintedLab) {
        guard let index = linted.index else { return }
        for reference in linted.lab.steps.compactMap(\.enhancement) where !index.enhancements.contains(reference.name) {
            let known = index.enhancements + index.outer.enhancements()
            if known.contains(reference.name) { continue }
            let remedy =
                didYouMean(reference.name, in: known)
                ?? "Add it to the topic's enhancements.md under `## \(reference.name)`"
            linted.findings.report(
                .unknownEnhancement, at: reference.position, "Unknown enhancement `\(reference.name)`", remedy)
        }
    }
}
