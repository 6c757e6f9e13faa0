import LabFormat
import LabMarkup
import LabViews

/// The courses in a few rows, each with a link to its page and the learner's progress.
struct CourseIndex {
    let overview: CatalogueOverview
    /// Bundled labs that are in no course. They get an entry each.
    let singleLabs: [ListedLab]

    /// Nil if there is nothing to choose from.
    var markup: Markup? {
        let entries = singleLabs.map(entry) + overview.sections.filter { !$0.hasOnlyPuzzles }.compactMap(entry)
        guard entries.count > 1 else { return nil }
        return "<nav class=\"course-index\" aria-label=\"Courses\"><ul role=\"list\">\(entries)</ul></nav>"
    }

    private func entry(_ lab: ListedLab) -> Markup {
        """
        <li class="card">
          <a href="\(url: lab.address.path())">\(lab.markedTitle)</a>
          <p>One lab \u{B7} \(lab.minutes) min \u{B7} \(lab.difficulty.rawValue)</p>\(LabCards.tag(lab))
        </li>
        """
    }

    private func entry(_ section: CourseSection) -> Markup? {
        section.course.map { course in
            """
            <li class="card">
              <a href="\(url: course.pagePath())"\(Markup.language(course.language))>\(course.title)</a>
              <p>\(overview.prose(of: course).inline(course.subtitle))</p>
              \(LabCards.progress(in: section))
            </li>
            """
        }
    }
}
