/// Checks that a step with `playback: incident` has something to play, and comes after the diagnosis.
enum IncidentPlayback: LabRule {
    static func check(_ linted: LintedLab) {
        let lab: Lab = linted.lab
        for (index, step) in lab.steps.enumerated() {
            guard let position = step.incidentPosition else { continue }
            func report(_ message: String, _ remedy: String) {
                linted.findings.report(.incidentPlayback, at: position, message, remedy)
            }
            if lab.setup.isEmpty {
                report("This lab has no incident to play", "Put its `shell setup` blocks before the first step")
            } else if lab.dashboard(of: step) != nil || step.views.contains(where: \.replacesScene) {
                report(
                    "This step does not show the scene",
                    "Play the incident in a step without a dashboard or `place: scene`")
            } else if let diagnosis = lab.steps.firstIndex(where: \.hasAnswerOfCase), diagnosis >= index {
                report(
                    "The playback reveals the case before the step `\(lab.steps[diagnosis].id)` has ended",
                    "Move `playback` to a later step")
            }
        }
    }
}
