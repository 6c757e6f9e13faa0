/// Where in a file the anchor of a link points.
package struct LinkPlace: Sendable, Hashable {
    /// The id of a step or an enhancement; nil for a lab's introduction and in a course.
    package let step: String?
    /// The anchor of a heading below it; nil for the step itself.
    package let heading: String?
}

/// The anchors of a file: the ids of its steps or enhancements, and GitHub's anchors of its headings.
package struct FileAnchors: Sendable, Hashable {
    private struct Part: Hashable {
        let id: String?
        /// The text of the `##` heading, as GitHub shows it.
        let title: String?
        let subheadings: [String]
    }

    private let parts: [Part]

    package init(_ lab: Lab) {
        let steps = lab.steps.map { step in
            Part(id: step.id, title: step.title + (step.isReading ? " reading" : ""), subheadings: step.subheadings)
        }
        parts = [Part(id: nil, title: nil, subheadings: lab.subheadings)] + steps
    }

    package init(_ enhancements: [Enhancement]) {
        parts = enhancements.map { Part(id: $0.id, title: $0.id, subheadings: $0.subheadings) }
    }

    package init(_ course: Course) {
        parts = [Part(id: nil, title: nil, subheadings: course.headings)]
    }

    /// Computed on demand, because few files are the target of a link. An id takes precedence over a heading.
    var places: [String: LinkPlace] {
        var places: [String: LinkPlace] = [:]
        var counts: [String: Int] = [:]
        func add(_ heading: String, step: String?, isTitle: Bool) {
            let anchor = LinkTarget.anchor(ofHeading: heading.trimmed)
            let earlier = counts[anchor, default: 0]
            counts[anchor] = earlier + 1
            places[earlier == 0 ? anchor : "\(anchor)-\(earlier)"] =
                LinkPlace(step: step, heading: isTitle ? nil : anchor)
        }
        for part in parts {
            if let title = part.title { add(title, step: part.id, isTitle: true) }
            for heading in part.subheadings { add(heading, step: part.id, isTitle: false) }
        }
        for id in parts.compactMap(\.id) { places[id] = LinkPlace(step: id, heading: nil) }
        return places
    }

    /// GitHub ignores case, and ends the anchor of `## Title <!-- note -->` with a dash.
    static func place(of anchor: String, in places: [String: LinkPlace]) -> LinkPlace? {
        let lowered = anchor.lowercased()
        return places[lowered] ?? (lowered.hasSuffix("-") ? places[String(lowered.dropLast())] : nil)
    }

    package func place(of anchor: String) -> LinkPlace? { Self.place(of: anchor, in: places) }
}

extension Lab {
    package func place(ofAnchor anchor: String) -> LinkPlace? { FileAnchors(self).place(of: anchor) }
}

extension [Enhancement] {
    package func first(withAnchor anchor: String) -> Enhancement? {
        FileAnchors(self).place(of: anchor).flatMap { place in first { $0.id == place.step } }
    }
}
