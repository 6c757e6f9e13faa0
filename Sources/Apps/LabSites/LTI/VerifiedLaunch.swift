import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LTI
import LabFormat
import LabHosting
import LabServer
import LabViews
import Logging
import Storage

/// An accepted launch, with the person, class and labs that it resolves to.
struct VerifiedLaunch: Sendable {
    let launch: Launch
    let platform: RegisteredPlatform
    let person: Person
    let labClass: LabClass
    let role: Role
    /// The linked lab or exam, and the course. Each is nil if it is not available to the class.
    private(set) var lab: String?
    private(set) var course: String?
    private var exam: Exam?
    /// The page that the link opens for a learner; nil for the catalogue.
    private(set) var path: String?

    /// Adds the linked labs to the class. It blocks.
    init(_ launch: Launch, from platform: RegisteredPlatform, _ accepted: AcceptedLaunch, labs: LabProvider) throws {
        (self.launch, self.platform) = (launch, platform)
        (person, labClass, role) = (accepted.person, accepted.labClass, accepted.role)
        guard launch.message == .resourceLink, !labClass.awaitsRules, launch.lab != nil || launch.course != nil else {
            return
        }
        let classes = ClassStore(labs.store)
        let schedule: Schedule = try classes.schedule(of: labClass)
        if let exam = launch.lab.flatMap({ schedule.exams[$0] }) {
            lab = exam.id
            self.exam = exam
            path = ExamSitting(exam, of: person.id, in: schedule).path
            if role == .learner { try adoptDueDate(of: exam.id, labs: labs) }
            return
        }
        let catalogue: Catalogue = try labs.including(schedule.packs.map { [$0] } ?? []).catalogue()
        let linkedCourse: Course? = launch.course.flatMap(catalogue.course)
        var (linked, address): ([String], LabAddress?) = ([], nil)
        if let id = launch.lab {
            guard let found = catalogue.labs[id] else { return }
            let parent: Course? = linkedCourse.flatMap { $0.labs.contains { $0.lab.name == id } ? $0 : nil }
            (lab, course, address, linked) = (id, parent?.id, LabAddress(found, in: parent), [id])
        } else if let linkedCourse {
            (course, path) = (linkedCourse.id, linkedCourse.pagePath())
            // An optional lab must not become graded homework by itself, and an upload may be an exam.
            linked = linkedCourse.requiredLabs.map(\.lab.name).filter {
                catalogue.labs[$0] != nil && !schedule.uploadedLabs.contains($0)
            }
        }
        if !schedule.labs.isSuperset(of: linked) {
            let courses: [Course]? = course.flatMap(catalogue.course).map { [$0] }
            try classes.assign(catalogue.homework(linked, in: courses), to: labClass)
        }
        guard var address else { return }
        if role == .learner {
            let assigning: [ClassID] = try classes.scheduledClasses(of: person).assigning(address.lab).map(
                \.labClass.id)
            if assigning != [labClass.id] { address.classID = labClass.id }
            try adoptDueDate(of: address.lab, labs: labs)
        }
        path = address.path()
    }

    /// Saves the learner's own due date from their launch. The class's due date comes from the platform's column.
    private func adoptDueDate(of lab: String, labs: LabProvider) throws {
        let old: Schedule = try ClassStore(labs.store).schedule(of: labClass)
        var new: Schedule = old
        guard labClass.ended == nil else { return }
        switch launch.due {
        case .unknown: return
        case .same: new.setPlatformDue(old.rules(of: lab)?.platformDue, of: lab, for: person.id)
        case .never: new.setPlatformDue(nil, of: lab, for: person.id)
        case .date(let due): new.setPlatformDue(due, of: lab, for: person.id)
        }
        guard new != old else { return }
        try labs.grader(for: old).savePlatformDates(new, replacing: old, people: [person.id], now: WallTime.now())
    }

    /// Where the browser goes once it is signed in. The staff see a lab as its learners do, or else the dashboard.
    func destination(_ context: SiteContext) -> Response {
        if labClass.awaitsRules { return awaitingRules }
        if path == nil, let missing = launch.lab ?? launch.course { return notFound(missing, context) }
        guard role > .learner else { return .seeOther(path ?? "/", setting: LearnerView.leaving(context)) }
        let address = ClassAddress(labClass)
        if let exam { return .seeOther(address.exam(exam)) }
        return .seeOther(path.map { address.path(LearnerView.part, [(ReturnPath.field, $0)]) } ?? address.path())
    }

    private var awaitingRules: Response {
        if role >= .instructor { return .seeOther(ClassAddress(labClass).path(ClassAddress.copyRulesPart)) }
        let content: Markup = """
            <p class="lead" role="alert">Your instructor has not opened the labs of <bdi>\(labClass.name)</bdi> yet.</p>
            <p class="dim">If they should be open by now, ask your instructor to follow this link in the course.</p>
            """
        return .page(LTIPage.page("Not open yet", content: content), status: .forbidden)
    }

    private func notFound(_ id: String, _ context: SiteContext) -> Response {
        let kind: String = launch.lab == nil ? "course" : "lab"
        context.logger.warning("LTI launch into class \(labClass.id) links to the unknown \(kind) \(id.quoted).")
        let isInstructor: Bool = role >= .instructor
        let advice: String =
            isInstructor
            ? "Upload its pack to the class, copy it from an earlier class under Settings, or change the link."
            : "Please tell your instructor."
        let (target, label): (String, String) =
            isInstructor ? (ClassAddress(labClass).path("labs"), "Assignments") : ("/", "All labs")
        let content: Markup = """
            <p class="lead" role="alert">This link opens the \(kind) \(id.quoted), which the class does not have. \(advice)</p>
            <p class="buttons"><a class="button main" href="\(url: target)">\(label)</a></p>
            """
        return .page(LTIPage.page("The \(kind) is not available", content: content), status: .notFound)
    }
}
