import Wording

/// Checks that `scene` names a known scene.
enum SceneNames: LabRule {
    static func check(_ linted: LintedLab) {
        guard let known = linted.scenes else { return }
        let references: [LabReference?] =
            [linted.lab.scene] + linted.lab.cases.map(\.scene) + linted.lab.steps.map(\.scene)
        let shown = linted.lab.steps.flatMap(\.checks).flatMap(\.shows).map(\.scene)
        for case let reference? in references + shown where !known.contains(reference.name) {
            let remedy =
                didYouMean(reference.name, in: known) ?? "Use \(listed(known.sorted().map { "`\($0)`" }, "or"))"
            linted.findings.report(.unknownScene, at: reference.position, "Unknown scene `\(reference.name)`", remedy)
        }
    }
}
