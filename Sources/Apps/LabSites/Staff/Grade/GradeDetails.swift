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

    init(_ target: GradeRequest) throws {
        let request = target.request
        let person = target.person.id
        let lab = target.grader.lab(target.lab)
        title = lab.map { $0.withoutValues($0.title) } ?? target.lab
        quotedGrade = try target.grade.map(target.grader.quotingAnswers)
        let visible = target.work.visibleToLearners(in: target.schedule)
        let grades = try target.grader.grades(for: visible, in: target.schedule, now: request.now)
        visiblePoints = grades[person]?[target.lab]?.points
        scores = try request.classes.scores(of: target.lab, for: person, in: request.labClass.id)
        let counting = target.grade.map { $0.answers.filter { $0.creditPercent > 0 } + $0.answersWithoutPoints } ?? []
        answers = try lab.map { try target.grader.questions(of: counting, in: $0) } ?? []
        history = try request.classes.history(of: target.lab, for: person, in: request.labClass.id)
    }
}
