import LabEngine
import LabViews
import SystemIO

/// `:stages [N]`: how many documents leave each stage of the last exercise's pipeline, and the first of them.
struct StagesPage {
    let session: Session
    let surface: Surface

    func lines(_ argument: String) -> Result<[String], PlainError> {
        guard let run = session.exerciseRuns.first, let stages = session.stages(ofExercise: run.exercise) else {
            return .failure(PlainError("There are no stages to show. Run an exercise with aggregate() first."))
        }
        guard let stage = argument.isEmpty ? stages.initial : stages.all.first(where: { $0.number == Int(argument) })
        else { return .failure(PlainError("Usage: :stages [N], where N is from 0 to \(stages.all.count - 1).")) }
        return .success(counts(stages) + documents(of: stage, in: stages))
    }

    /// What accompanies a run that is not correct yet.
    func lines(after result: ExerciseResult) -> [String] {
        guard !result.isCorrect, let stages = session.stages(ofExercise: result.number) else { return [] }
        return counts(stages) + (stages.problem.map { documents(of: $0, in: stages) } ?? [])
            + surface.sentence("Type :stages N to see the output of stage N.")
    }

    private func counts(_ stages: PipelineStages) -> [String] {
        var table = TextTable([TextTable.Column("stage"), TextTable.Column("output")])
        for stage in stages.all { table.append([stage.title, stage.outcome].map { TerminalText.cleanLine($0) }) }
        return table.lines(on: surface)
    }

    private func documents(of stage: PipelineStages.Stage, in stages: PipelineStages) -> [String] {
        let (caption, source) = stages.detail(of: stage)
        let title = TerminalText.cleanLine(caption)
        guard let table = source.table else { return surface.sentence(title) }
        return ExerciseText(prose: ProseView(surface: surface))
            .lines(table, title: title, hasMarks: false, newFields: source.newFields)
    }
}
