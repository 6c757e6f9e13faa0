package import Classroom
package import Grading
package import LabFormat
package import LabHosting
import Storage

extension LabProvider {
    /// Unlike `SiteContext.packs`, this queries the store.
    package func includingPacks(of labClass: LabClass) throws -> LabProvider {
        try withoutPacks.including(ClassStore(store).classPacks(of: labClass.id).map { [$0] } ?? [])
    }

    package func grader(of labClass: LabClass) throws -> ClassGrader { try includingPacks(of: labClass).grader }

    package func grader(for schedule: Schedule) throws -> ClassGrader {
        try withoutPacks.including(schedule.packs.map { [$0] } ?? []).grader
    }

    /// The visitor's view of their grade in the assignment in which they have opened a lab; nil if they have none.
    func grade(of visitor: Visitor, lab: String, quotesAnswers: Bool = false) throws -> LabGrade? {
        let classes = ClassStore(store)
        guard let own = visitor.access.learnerEnrolment, own.assignment.isGraded,
            let labClass = try classes.labClass(id: own.classID)
        else { return nil }
        let schedule: Schedule = try classes.schedule(of: labClass)
        let person: PersonID = visitor.person.id
        let work = try StoredWork(of: labClass.id, in: classes, people: [person], lab: lab).visibleToLearners(
            in: schedule)
        let grader = try self.grader(for: schedule)
        let grade = try grader.grades(for: work, in: schedule, now: WallTime.now())[person]?[lab]
        return quotesAnswers ? try grade.map(grader.quotingAnswers) : grade
    }

    private var grader: ClassGrader {
        let catalogue: Catalogue = catalogue()
        var grader = ClassGrader(
            ClassStore(store), rules: courseRules, listed: catalogue.labs, order: catalogue.orderedLabs)
        grader.courses = catalogue.courses
        return grader
    }
}

extension Catalogue {
    /// A Homework assignment for each of the labs that is listed.
    ///
    /// - Parameter courses: The courses through which the labs are assigned, whose modes then apply. By default all.
    package func homework(_ ids: [String], in courses: [Course]? = nil) -> [String: Assignment] {
        var assignments: [String: Assignment] = [:]
        for id in ids { assignments[id] = labs[id].map { Assignment(homework: $0, courses: courses ?? self.courses) } }
        return assignments
    }
}
