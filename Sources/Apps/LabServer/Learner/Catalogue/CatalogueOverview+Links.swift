import LabEngine
import LabFormat
import LabHosting
import LabMarkup

extension CatalogueOverview {
    /// Where a link to a lab or a course leads. A lab opens as from its card, preferably in `course`.
    ///
    /// Nil if the target is not listed or is still locked.
    func address(of target: LinkTarget, course: String = "") -> String? {
        path(of: target, course: course).map(URLPrefix.applied(to:))
    }

    private func path(of target: LinkTarget, course: String) -> String? {
        switch target {
        case .course(let id, let anchor):
            guard let course = catalogue.course(id) else { return nil }
            return course.pagePath() + (anchor.map { "#" + ProseMarkup.id(ofHeading: $0) } ?? "")
        case .lab(let id, let anchor):
            guard let lab = catalogue.labs[id],
                let listed = section(of: id, course: course)?.labs.first(where: { $0.id == id }),
                listed.requires.isEmpty
            else { return nil }
            guard let place = anchor.flatMap(lab.place(ofAnchor:)) else { return listed.address.path() }
            let index = lab.steps(in: listed.address.mode).firstIndex { $0.id == place.step } ?? 0
            // The page shows the current step instead of one that has not been reached.
            return listed.address.path("", [("step", String(index + 1))])
                + (place.heading.map { "#" + ProseMarkup.id(ofHeading: $0) } ?? "")
        case .enhancements, .web, .mail, .scene, .terminal, .unsupported:
            return nil
        }
    }

    /// The renderer for a course's prose, with its links and images.
    func prose(of course: Course) -> ProseMarkup {
        var prose = ProseMarkup(course)
        prose.address = { address(of: $0, course: course.id) }
        prose.image = PageImages(of: course, from: provider).lookup()
        prose.headingLevel = 4
        return prose
    }
}
