package import Hummingbird
import LabViews

/// A message that a page shows after a redirect. URLs carry only the raw value, so a link cannot inject text.
package protocol FormOutcome: RawRepresentable<String>, Sendable {
    var text: String { get }
}

/// A sentence at the top of a page about the form that was just sent.
package struct Notice: Sendable {
    private let text: String
    private let isProblem: Bool

    fileprivate static let parameter = "notice"

    /// Why a form was refused.
    package init(problem: String) { (text, isProblem) = (problem, true) }

    /// Nil unless the request follows `Response.seeOther(_:notice:)`.
    package init?<Outcome: FormOutcome>(_: Outcome.Type, in request: Request) {
        guard let outcome = request.query[Self.parameter].flatMap(Outcome.init(rawValue:)) else { return nil }
        (text, isProblem) = (outcome.text, false)
    }

    var markup: Markup {
        let (style, role) = isProblem ? ("bad", "alert") : ("good", "status")
        return "<p class=\"notice \(style)\" id=\"notice\" role=\"\(role)\">\(text)</p>"
    }
}

extension Response {
    package static func seeOther(_ path: String, notice: some FormOutcome) -> Response {
        seeOther("\(path)\(path.contains("?") ? "&" : "?")\(Notice.parameter)=\(notice.rawValue)")
    }
}
