import LabEngine
import LabMarkup
import LabViews

/// The tab Stages of an editor. Each stage is a radio button, followed by the table that it reveals.
struct PipelineView {
    let stages: PipelineStages
    /// The number of the input. It is part of the id, so that each run resets the selected stage.
    private let input: Int
    /// Whether the editor opens at this tab.
    let opens: Bool

    init?(_ result: ExerciseResult, in session: Session) {
        guard let stages = session.stages(ofExercise: result.number) else { return nil }
        self.stages = stages
        input = session.exerciseRuns.first { $0.exercise == result.number }?.input ?? -result.number
        opens = !result.isCorrect && stages.problem != nil
    }

    func markup() -> Markup {
        """
        <div class="stages" id="stages-\(input)" role="group" aria-label="Stages"\(if: opens, " data-opens")>
        \(stages.all.map(markup))
        </div>
        """
    }

    private func markup(_ stage: PipelineStages.Stage) -> Markup {
        let (caption, source) = stages.detail(of: stage)
        let style = stage.hasFailed ? "failed" : stage.number == stages.problem?.number ? "emptied" : ""
        let table: Markup =
            source.table?.markup(title: caption + ":", newFields: source.newFields)
            ?? "<div class=\"result-table\"><p>\(caption)</p></div>"
        return """
            <label\(class: style)><input type="radio" name="stage-\(input)"\(if: stage.number == stages.initial.number, " checked")>
            <b translate="no">\(stage.title)</b> <span>\(stage.outcome)</span></label>
            \(table)
            """
    }
}
