import Classroom
import Grading
import LabViews

/// An exam on the home page. It does not name the parts.
struct ExamCard {
    let sitting: ExamSitting
    let title: String
    let grade: LabGrade?
    let now: Int64

    func markup(_ dates: ClassDate) -> Markup {
        let result = grade.flatMap { grade -> Markup? in
            guard !sitting.isRunning(now: now), grade.points != nil || grade.isExcused else { return nil }
            return " <span class=\"tag grade-remark\">Grade\(if: grade.awaitsRelease, " so far"): \(grade.text)</span>"
        }
        let isOpen = sitting.canStart(now: now) || sitting.isRunning(now: now)
        return """
            <li class="card exam">
              <h3><span class="tag on">Exam</span> <a href="\(url: sitting.path)"><bdi>\(title)</bdi></a></h3>
              <p>\(sitting.summary). \(sitting.windowText(dates, now: now)).\(result)</p>
              \(if: isOpen, "<a class=\"button main\" href=\"\(url: sitting.path)\">Open the exam</a>")
            </li>
            """
    }
}
