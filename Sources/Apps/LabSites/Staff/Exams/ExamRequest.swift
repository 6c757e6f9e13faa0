import Classroom
import Hummingbird
import LabHosting
import LabServer

/// The exam that the path of a staff request names.
struct ExamRequest {
    let request: ClassRequest
    let schedule: Schedule
    let exam: Exam

    static let route = "\(ClassAddress.route)/exams/:number"
    static let rulesPart = "rules"
    static let newPart = "new-exam"

    init(_ request: ClassRequest) throws {
        self.request = request
        schedule = try request.classes.schedule(of: request.labClass)
        guard let exam = schedule.exam(number: request.context.parameters.get("number", as: Int.self)) else {
            throw SiteError(.notFound, "This class has no such exam.")
        }
        self.exam = exam
    }

    var title: String { request.catalogue.title(of: exam.id, in: schedule) }

    func path(_ part: String = "") -> String { request.address.exam(exam, part) }
}

extension Catalogue {
    /// The title of a lab or an exam.
    func title(of column: String, in schedule: Schedule) -> String {
        schedule.exams[column]?.title ?? title(ofLab: column)
    }
}
