import LabFormat
import LabViews
import Wording

/// The home page: the lab to do next, and the courses with the learner's progress.
struct CataloguePage {
    let overview: CatalogueOverview
    let learner: String
    /// Nil on a server with a single learner.
    var personalLink: PersonalLink?

    func markup() -> String {
        // A newcomer has to save the link before it is needed.
        let link = personalLink?.markup()
        return SiteFrame.page(
            "Labs", learner: learner,
            """
            <h1 class="visually-hidden">Labs</h1>
            \(overview.isNewcomer ? link : nil)
            \(suggestion)
            \(overview.sections.map(section))
            \(overview.isNewcomer ? nil : link)
            """)
    }

    private var suggestion: Markup? {
        switch overview.suggestion {
        case .resume(let lab, let step):
            return LabCards.feature(
                lab, kicker: "In progress \u{B7} step \(step) of \(lab.steps)", action: "Continue",
                picture: lab.address.path(PictureRoutes.currentScene))
        case .start(let lab, let section):
            let lead = overview.isNewcomer ? "New here? Start with this lab" : "Next in \(section.title)"
            return LabCards.feature(lab, kicker: "\(lead) \u{B7} \(lab.minutes) min", action: "Start")
        case nil:
            return nil
        }
    }

    private func section(_ section: CourseSection) -> Markup {
        let course = section.course
        let title: Markup = course.map { "<a href=\"\($0.pagePath())\">\($0.title)</a>" } ?? "\(section.title)"
        let (subtitle, story) = (course?.subtitle ?? "", course?.story ?? "")
        return """
            <section class="course">
              <div class="course-head">
                <h2>\(title)</h2>
                \(if: !subtitle.isEmpty, "<p class=\"subtitle\">\(Markup.prose(subtitle))</p>")
                \(LabCards.progress(in: section))
              </div>
              \(if: !story.isEmpty, "<p class=\"story\">\(Markup.prose(story))</p>")
              \(LabCards.grid(section.labs))
            </section>
            """
    }
}
