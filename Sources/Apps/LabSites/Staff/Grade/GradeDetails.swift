import Classroom
import Grading
import LabFormat
import Storage

/// What the page of a grade reads from the store, besides the grade.
struct GradeDetails {
    let title: String
    let quotedGrade: LabGrade?
    /// The grade without unreleased points, which a learning platform should have.
    let visiblePoints: Double?
    let scores: [QueuedScore]
    /// The written answers of all attempts that count.
    let answers: [(question: AskedQuestion, answer: WrittenAnswer)]
    let history: [HistoryEntry]
    /// Only an exam has one, which includes the history.
    let timeline: ExamTimeline?

    init(_ target: GradeRequest) throws {
        let request = target.request
        let person = target.person.id
        title = target.grader.title(of: target.lab, in: target.schedule)
        quotedGrade = try target.grade.map(target.grader.quotingAnswers)
        let visible = target.work.visibleToLearners(in: target.schedule)
        visiblePoints = try target.grader.grade(
            of: person, column: target.lab, from: visible, in: target.schedule, now: request.now)?.points
        scores = try request.classes.scores(of: target.lab, for: person, in: request.labClass.id)
        let counting = target.grade.map { $0.answers.filter { $0.creditPercent > 0 } + $0.answersWithoutPoints } ?? []
        answers = try target.schedule.labs(in: target.lab).compactMap(target.grader.lab).flatMap { lab in
            try target.grader.questions(of: counting.filter { $0.key.lab == lab.id }, in: lab)
        }
        let history = try request.classes.history(of: target.lab, for: person, in: request.labClass.id)
        self.history = history
        timeline = try target.sitting.map { try ExamTimeline(target, $0, history: history) }
    }
}
