import LabEngine
import LabFormat
import LabScenes
import LabViews
import Scenes
import Wording

/// Tests that a step's scene, goal and quantities show what the lab declares.
extension StepWalk {
    var sceneResults: [ProofResult] {
        (step.showsScene ? [layout] + parts + spotlights + goal : []) + decidingMoment + shownRuns + quantities
    }

    private var layout: ProofResult {
        let problem = views.lazy.compactMap { view in
            view.stage.rendered().layoutProblems.first.map {
                "\($0) \(view.when). Select fewer `parts`, or use shorter names."
            }
        }.first
        return result("layout", failure: problem)
    }

    private var decidingMoment: [ProofResult] {
        guard let block = step.controls, let when = block.when else { return [] }
        let start = entry.session.beforeControls
        var settings = TrySettings(defaultsOf: block)
        var stages: [Stage] = []
        for chosen in [settings.chosen, block.controls.map(\.solution)] {
            var session = start
            settings.chosen = chosen
            let moment = Playable.capture(settings.input, in: &session).playable?.decidingMoment
            guard let moment, moment.isNamed else { continue }
            stages.append(Stage(session, verdicts: session.currentVerdicts).at(moment))
        }
        let never = "`when` is never true while a try waits, with the default settings or with the `solution`."
        let layout = stages.flatMap { $0.rendered().layoutProblems }.first.map { "\($0) at the deciding moment." }
        return [result("deciding moment", line: when.line, failure: stages.isEmpty ? never : layout)]
    }

    private var shownRuns: [ProofResult] {
        zip(1..., step.checks).compactMap { number, check in
            guard let block = check.shows.first else { return nil }
            let secret = "The check uses a secret variable, so its runs are never shown. Remove this block."
            let layout = passingRun(ofCheck: number)?.rendered().layoutProblems.first.map {
                "\($0) in the check's run."
            }
            return result("run of \(check.title)", line: block.line, failure: check.isSecret ? secret : layout)
        }
    }

    private func passingRun(ofCheck number: Int) -> Stage? {
        let run = solved.session.shownRun(ofCheck: number, in: solved.verdicts, hasFailed: false)
        return run.flatMap { CheckPicture($0, in: solved.session, verdicts: solved.verdicts) }?.stage
    }

    private var parts: [ProofResult] {
        let extra: [String] = views.flatMap { $0.stage.scene.extraParts }
        let names: Set<String> = subjects.union(extra + solved.stage.scene.plannedParts)
        return step.parts.map { name in
            let known = listed(names.sorted().prefix(12).map { "\"\($0)\"" })
            let problem = "The scene `\(entry.stage.scene.kind)` never has this part. It has \(known)."
            return result("part \(name)", failure: names.contains(name) ? nil : problem)
        }
    }

    private var spotlights: [ProofResult] {
        let plan: LabPlan = entry.session.plan
        let links = plan.lab.spotlights(ofStep: step.id, withIntro: step.number == 1) { plan.values.text($0) }
        guard !links.isEmpty else { return [] }
        var names: Set<String> = Set(views.flatMap { $0.stage.rendered().names } + [Stage.presentLink])
        if views.contains(where: \.session.offersRequests) { names.insert(RequestsScene.kind) }
        // Some parts exist only while time passes, or on a copy.
        for (before, input) in inputs where !links.allSatisfy({ names.contains($0.name) }) {
            var session: Session = before
            guard let playable = Playable.capture(input, in: &session).playable else { continue }
            for run in playable.runs {
                let frames: [Playback.Frame] = playable.playback(of: run, on: solved.stage).frames
                for frame in frames { names.formUnion(RenderedScene(frame.scene).names) }
            }
        }
        let known: String = listed(names.sorted().prefix(30).map { "\"\($0)\"" })
        let problem: String = "The scene `\(entry.stage.scene.kind)` never has this name. It has \(known)."
        return links.map {
            result("link to scene:\($0.name)", line: $0.line, failure: names.contains($0.name) ? nil : problem)
        }
    }

    private var goal: [ProofResult] {
        guard step.showsGoal, entry.session.plan.mode == .lab else { return [] }
        let stage = entry.stage
        let differs = stage.rendered(solved: entry.session.solvedState).markup != stage.rendered().markup
        let problem = "The goal looks the same as the scene when the step begins. Remove `showGoal`."
        return [result("showGoal", failure: differs ? nil : problem)]
    }

    private var quantities: [ProofResult] {
        zip(step.checks, solved.verdicts).filter { $0.0.hasQuantity && $0.1.holds }.map { check, verdict in
            result("quantity of \(check.title)", line: check.line, failure: problem(with: verdict.quantity))
        }
    }

    private func problem(with quantity: Quantity?) -> String? {
        guard let quantity else { return "Its limit has no value after the solution." }
        guard quantity.isMet else {
            return "The check passes after the solution, but the task says \"\(quantity.sentence)\". "
                + "Use the same value and limit as the assertion."
        }
        // Scenes show these only after a failure, which a solution avoids.
        let failures: [String] = ["failed", "lost", "siblings", "stale", "unavailable"]
        guard let measure = quantity.measure, !failures.contains(measure),
            !views.contains(where: { $0.stage.marks(measure) }),
            !step.checks.indices.contains(where: { passingRun(ofCheck: $0 + 1)?.marks(measure) == true })
        else { return nil }
        return "The scene `\(solved.stage.scene.kind)` has no measure `\(measure)`. Correct or remove `marks`."
    }

    private func result(_ subject: String, line: Int? = nil, failure: String?) -> ProofResult {
        ProofResult(.scene, subject, in: entry.session, line: line ?? step.line, failure: failure)
    }
}

extension Stage {
    /// Whether the scene or its time chart does anything with a goal's measure.
    fileprivate func marks(_ measure: String) -> Bool {
        if scene.level?.measure == measure || scene.headlines.contains(where: { $0.measure == measure }) { return true }
        if scene.extraParts.contains(measure) { return true }
        var options = RenderOptions()
        options.goals = goals
        let marked = RenderedScene(scene, options: options).markup
        for index in options.goals.indices where options.goals[index].measure == measure {
            options.goals[index].measure = nil
        }
        return RenderedScene(scene, options: options).markup != marked
    }
}
