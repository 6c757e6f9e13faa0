import LabViews
import Wording

/// The home page: the courses in order, and the learner's progress in each lab.
struct CataloguePage {
    let overview: CatalogueOverview
    let learner: String
    /// Nil on a server with a single learner.
    var personalLink: PersonalLink?

    func markup() -> String {
        PageFrame.page(
            "Labs",
            """
            <header class="bar">
              <p class="brand">ShardLab</p>
              <p class="who">\(learner)</p>
            </header>
            <main id="content">
              <h1>Labs</h1>
              \(personalLink?.markup())
              \(overview.continuation.map(continuation))
              \(overview.sections.map(section))
            </main>
            """)
    }

    private func continuation(_ lab: CatalogueOverview.Continuation) -> Markup {
        """
        <p class="continue"><a href="\(lab.address.path())">Continue</a>\(lab.title), step \(lab.step) of \(lab.steps)</p>
        """
    }

    private func section(_ course: CatalogueOverview.Section) -> Markup {
        let minutes = course.rows.reduce(0) { $0 + $1.minutes }
        return """
            <section class="course">
              <h2>\(course.title)</h2>
              \(if: !course.story.isEmpty, "<p>\(Markup.prose(course.story))</p>")
              <p class="dim">\(course.audience) \(counted(course.rows.count, "lab")), \(counted(minutes, "minute"))</p>
              <ol role="list">\(course.rows.map(row))</ol>
            </section>
            """
    }

    private func row(_ lab: CatalogueOverview.Row) -> Markup {
        let title: Markup = lab.requires.isEmpty ? "<a href=\"\(lab.address.path())\">\(lab.title)</a>" : "\(lab.title)"
        return """
            <li>
              <h3>\(title)</h3>
              <p>\(lab.minutes) min, \(lab.difficulty)</p>
              <p class="\(lab.best?.isDone == true ? "done" : "state")">\(progress(in: lab))</p>
            </li>
            """
    }

    private func progress(in lab: CatalogueOverview.Row) -> String {
        guard lab.requires.isEmpty else {
            return "Finish \(listed(lab.requires.map { "\u{201C}\($0)\u{201D}" })) first."
        }
        guard let best = lab.best else { return lab.isFirst ? "New here? Start with this lab." : "" }
        let points = "\(best.points) of \(counted(lab.points, "point"))"
        return best.isDone ? "Done, \(points)" : "\(best.passedSteps) of \(counted(lab.steps, "step")), \(points)"
    }
}
