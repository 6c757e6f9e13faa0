import Classroom
import Grading
import HTTPTypes
import Storage

/// The learner and the assignment that the path of a grade names.
struct GradeRequest {
    let request: ClassRequest
    let person: Person
    let lab: String
    let schedule: Schedule
    let assignment: Assignment
    let grader: ClassGrader
    let work: StoredWork
    /// Nil if the learner has neither worked nor been given a grade.
    let grade: LabGrade?

    static let route = "\(ClassAddress.route)/people/:person/grades/:topic/:name"

    init(_ request: ClassRequest) throws {
        let member: Member = try request.memberInPath()
        (self.request, person, lab) = (request, member.person, request.context.labID ?? "")
        (schedule, grader) = (try request.classes.schedule(of: request.labClass), try request.grader)
        guard member.role == .learner else { throw SiteError(.notFound, "The work of staff is not graded.") }
        guard let assignment = schedule.assignment(of: lab), assignment.isGraded else {
            throw SiteError(.notFound, "This lab is not graded in this class.")
        }
        self.assignment = assignment
        work = try StoredWork(of: request.labClass.id, in: request.classes, people: [person.id], lab: lab)
        grade = try grader.grades(for: work, in: schedule, now: request.now)[person.id]?[lab]
        guard grade != nil || grader.lab(lab) != nil else { throw SiteError(.notFound, "This server has no such lab.") }
    }

    var path: String { request.address.grade(of: person.id, lab: lab) }
    var maximum: Double { grade?.maximum ?? grader.lab(lab).map(assignment.maximum) ?? 0 }
}
