import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews
import Wording

/// The labs and courses of an accepted pack, with links that open them as a learner.
struct PackContents {
    private let report: PackReport
    private let request: ClassRequest
    private let schedule: Schedule

    init(_ report: PackReport, _ request: ClassRequest, schedule: Schedule) {
        (self.report, self.request, self.schedule) = (report, request, schedule)
    }

    var markup: Markup {
        let catalogue: Catalogue = request.catalogue
        let labs: [Lab] = report.allLabs(in: catalogue).compactMap { catalogue.labs[$0] }
        let courses: [Course] = report.courses.compactMap(catalogue.course)
        return "\(card("Labs", labs.map(row)))\(card("Courses", courses.map(row)))"
    }

    private func card(_ title: String, _ rows: [Markup]) -> Markup? {
        if rows.isEmpty { return nil }
        return
            "<section class=\"card listing packs\"><header><h2>\(title)</h2></header><ul role=\"list\">\(rows)</ul></section>"
    }

    private func row(_ lab: Lab) -> Markup {
        let title = request.catalogue.title(ofLab: lab.id)
        let origin: String = report.labs.contains(lab.id) ? "" : ", from this server"
        return """
            <li><b>\(title)</b>\(if: !schedule.contains(lab.id), "<span class=\"tag\">Not assigned</span>")
              <span class="dim">\(lab.minutes) min, \(counted(lab.classPoints, "point"))\(origin)</span>
              <a href="\(url: request.address.rules(of: lab.id))">Rules<span class="visually-hidden"> of \(title)</span></a>
              \(link("Try", title, to: LabAddress(lab, in: nil).path()))</li>
            """
    }

    private func row(_ course: Course) -> Markup {
        """
        <li><b>\(course.title)</b><span class="dim">\(counted(course.labs.count, "lab"))</span>
          \(link("View", course.title, to: course.pagePath()))</li>
        """
    }

    private func link(_ verb: String, _ title: String, to path: String) -> Markup {
        """
        <a class="button small end" href="\(url: request.address.path(LearnerView.part, [(ReturnPath.field, path)]))">\(verb)<span
          class="visually-hidden"> \(title)</span> as a learner</a>
        """
    }
}
