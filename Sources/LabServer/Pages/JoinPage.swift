import LabViews
import Progress

/// Asks for a learner's name.
enum JoinPage {
    /// - Parameters:
    ///   - name: what was given before.
    ///   - problem: why that was not taken.
    static func markup(isOwner: Bool, name: String = "", problem: String? = nil) -> String {
        let why =
            isOwner
            ? "Your name goes into the work that you hand in."
            : "Your instructor sees this name. You get a personal link to come back to your work."
        let field = Markup.void(
            "input",
            [
                "id": "name", "name": "name", "value": name, "autocomplete": "name", "required": "required",
                "maxlength": "\(LearnerName.maxLength)", "aria-describedby": "why",
            ])
        let refusal = problem.map { [Markup.element("p", ["class": "notice", "role": "alert"], $0)] } ?? []
        return PageFrame.page(
            "Your name",
            [
                .element(
                    "main", ["id": "content"],
                    [
                        .element("h1", [:], "Welcome to ShardLab"),
                        .element(
                            "p", [:],
                            "Learn how databases and services grow. In each lab you have a whole cluster to yourself: try anything."
                        ),
                    ] + refusal + [
                        .form(
                            "/name",
                            [
                                .element("label", ["for": "name"], "Name"), field,
                                .element("p", ["class": "dim", "id": "why"], why),
                                .element("button", ["class": "main"], isOwner ? "Start" : "Join"),
                            ])
                    ])
            ])
    }
}
