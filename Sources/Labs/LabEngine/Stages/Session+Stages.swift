import LabShell
import ShellSyntax
import Synchronization

/// The pipeline of an exercise's last run. Its stages are computed when they are first needed.
final class PipelineRun: Sendable {
    private let pipeline: SentPipeline
    private let failure: ShellError?
    private let computed: Mutex<PipelineStages?> = Mutex(nil)

    init?(_ run: ShellResult) {
        guard let pipeline = run.pipeline, (1...PipelineStages.maxStages).contains(pipeline.stages.count) else {
            return nil
        }
        self.pipeline = pipeline
        failure = run.error
    }

    var stages: PipelineStages {
        if let known = computed.withLock({ $0 }) { return known }
        let stages = PipelineStages(pipeline, failure: failure)
        if !StopRequest.current.isRequested { computed.withLock { $0 = stages } }
        return stages
    }

    func spanOfFailedStage(in code: String) -> SourceSpan? {
        guard failure?.code != nil, let stage = stages.all.first(where: \.hasFailed) else { return nil }
        return pipeline.span(ofStage: stage.number - 1, in: code)
    }
}

extension Session {
    /// Nil unless the exercise's last run has called `aggregate`. Exams may show it: it has only the learner's results.
    package func stages(ofExercise number: Int) -> PipelineStages? {
        exercises.results[number] == nil ? nil : exercises.pipelines[number]?.stages
    }

    /// Keeps a run's pipeline, and returns its error with a hint and the place of the stage that caused it.
    mutating func keepStages(of run: ShellResult, code: String, exercise number: Int) -> ShellError? {
        exercises.pipelines[number] = fillsExplanations ? PipelineRun(run) : nil
        var error = run.error?.withHint(for: code)
        if let span = exercises.pipelines[number]?.spanOfFailedStage(in: code) { error?.span = span }
        return error
    }
}
