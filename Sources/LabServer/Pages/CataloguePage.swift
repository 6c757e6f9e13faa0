import LabViews

/// The home page: the courses in their order, and the learner's progress in each lab.
struct CataloguePage {
    let overview: CatalogueOverview
    let learner: String
    /// Nil on a single-user site.
    var personalLink: PersonalLink?

    func markup() -> String {
        let content = [personalLink?.markup(), continuation].compactMap(\.self) + overview.sections.map(section)
        return PageFrame.page(
            "Labs",
            [
                .element(
                    "header", ["class": "bar"],
                    [.element("p", ["class": "brand"], "ShardLab"), .element("p", ["class": "who"], learner)]),
                .element("main", ["id": "content"], [.element("h1", [:], "Labs")] + content),
            ])
    }

    private var continuation: Markup? {
        overview.continuation.map { lab in
            .element(
                "p", ["class": "continue"],
                [.link("Continue", to: lab.address.path()), .text("\(lab.title), step \(lab.step) of \(lab.steps)")])
        }
    }

    private func section(_ section: CatalogueOverview.Section) -> Markup {
        let minutes = section.rows.reduce(0) { $0 + $1.minutes }
        let facts = [section.audience, "\(section.rows.count) labs, \(minutes) minutes"].filter { !$0.isEmpty }
        return .element(
            "section", ["class": "course"],
            [
                .element("h2", [:], section.title), .element("p", ["class": "dim"], facts.joined(separator: " ")),
                .element("ol", ["role": "list"], section.rows.map(row)),
            ])
    }

    private func row(_ lab: CatalogueOverview.Row) -> Markup {
        .element(
            "li", [:],
            [
                .element(
                    "h3", [:], [lab.requires.isEmpty ? .link(lab.title, to: lab.address.path()) : .text(lab.title)]),
                .element("p", [:], "\(lab.minutes) min, \(lab.difficulty)"),
                .element("p", ["class": lab.best?.isDone == true ? "done" : "state"], state(lab)),
            ])
    }

    private func state(_ lab: CatalogueOverview.Row) -> String {
        if let first = lab.requires.first { return "Finish \"\(first)\" first." }
        guard let best = lab.best else { return lab.isFirst ? "New here? Begin with this lab." : "" }
        let points = "\(best.points) of \(lab.points) points"
        return best.isDone ? "Done, \(points)" : "\(best.passedSteps) of \(lab.steps) steps, \(points)"
    }
}
