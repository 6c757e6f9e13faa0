import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import LabServer
import Storage

/// Results by question, and grading written answers.
struct QuestionRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider

    func add(to router: SiteRouter) {
        let route = "\(ClassAddress.route)/questions/:topic/:name"
        router.get(route, for: .assistant, skipping: .hiddenNames) { request, context in
            let notice = Notice(AnswerForm.Outcome.self, in: request) ?? Notice(Change.self, in: request)
            return try await services.handle(context, labs: labs, fields: request.query) {
                .page(try QuestionsPage(target: LabAnswers($0)).html(notice: notice))
            }
        }
        router.post(route, for: .instructor) { request, context in
            try await services.handle(context, labs: labs, fields: services.forms.fields(of: request)) {
                try PointsRelease(target: LabAnswers($0)).perform()
            }
        }
        router.get("\(route)/:question", for: .assistant) { request, context in
            try await services.handle(context, labs: labs, fields: request.query) {
                .page(try AnswerPage(queue: AnswerQueue(LabAnswers($0))).html())
            }
        }
        router.post("\(route)/:question", for: .assistant) { request, context in
            try await services.handle(context, labs: labs, fields: services.forms.fields(of: request)) {
                try AnswerForm(queue: AnswerQueue(LabAnswers($0))).perform()
            }
        }
        router.get("\(ClassAddress.route)/answers/:topic/:name", for: .instructor) { _, context in
            try await services.handle(context, labs: labs) { request in
                let target = try LabAnswers(request)
                let text = try target.grader.table(of: target.answers, in: request.labClass.id).spreadsheetCSV
                return .download(
                    Array(text.utf8), named: "\(request.labClass.name) answers.csv", type: "text/csv; charset=utf-8")
            }
        }
    }
}

/// A class's work on the lab that the path names.
struct LabAnswers {
    let request: ClassRequest
    let grader: ClassGrader
    let lab: Lab
    let schedule: Schedule
    let work: StoredWork
    let answers: [(question: AskedQuestion, answer: WrittenAnswer)]

    init(_ request: ClassRequest) throws {
        (self.request, grader, schedule) = (
            request, try request.grader, try request.classes.schedule(of: request.labClass)
        )
        guard let id = request.context.labID, schedule.contains(id), let lab = grader.lab(id) else {
            throw SiteError(.notFound, "This class has no such lab.")
        }
        self.lab = lab
        work = try StoredWork(of: request.labClass.id, in: request.classes, lab: id)
        answers = try grader.questions(of: grader.answers(in: work, schedule, now: request.now), in: lab)
    }
}
