import Classroom
import Grading
import HTTPTypes
import LabServer
import Storage

/// The learner and the assignment that the path of a grade names.
struct GradeRequest {
    let request: ClassRequest
    let member: Member
    let lab: String
    let schedule: Schedule
    let assignment: Assignment
    let grader: ClassGrader
    let work: StoredWork
    /// Nil if the learner has neither worked nor been given a grade.
    let grade: LabGrade?
    let maximum: Double

    static let route = "\(ClassAddress.route)/people/:person/grades/:topic/:name"

    init(_ request: ClassRequest) throws {
        self.request = request
        member = try request.memberInPath()
        lab = request.context.labID ?? ""
        let person = member.person
        (schedule, grader) = (try request.classes.schedule(of: request.labClass), try request.grader)
        guard member.role == .learner else { throw SiteError(.notFound, "The work of staff is not graded.") }
        guard let assignment = schedule.assignment(of: lab), assignment.isGraded else {
            throw SiteError(.notFound, "This lab is not graded in this class.")
        }
        self.assignment = assignment
        work = try StoredWork(of: request.labClass.id, in: request.classes, people: [person.id], lab: lab)
        grade = try grader.grades(for: work, in: schedule, now: request.now)[person.id]?[lab]
        guard grade != nil || grader.lab(lab) != nil else { throw SiteError(.notFound, "This server has no such lab.") }
        maximum = try grade?.maximum ?? grader.maximum(of: lab, in: schedule, now: request.now)
    }

    var person: Person { member.person }
    var path: String { request.address.grade(of: person.id, lab: lab) }
    var storedValues: StoredValues {
        let (override, time): (GradeOverride?, ExamTime?) = (grade?.override, schedule.examTimes[person.id]?[lab])
        let retaken: Int = work.attempts.count { $0.cutoff != nil }
        return StoredValues(
            state:
                "\(maximum) \(override?.share ?? -1) \(override?.reason ?? "") \(time?.extraMinutes ?? 0) \(time?.ends ?? 0) \(retaken)"
        )
    }
}
