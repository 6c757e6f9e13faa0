import SystemIO

/// A link to a lab or an exam that a platform adds to its course.
package struct DeepLink: Sendable, Hashable {
    static let type: JSON = "ltiResourceLink"
    /// Platforms limit titles to this many code points.
    private static let maxTitleLength = 255

    private let lab: String
    private let title: String
    private let points: Double
    private let url: String

    /// - Parameter url: The launch URL. It names neither the lab nor the class, because a copied course keeps it.
    package init(lab: String, title: String, points: Double, url: String) {
        (self.lab, self.points, self.url) = (lab, points, url)
        self.title = String(String.UnicodeScalarView(title.unicodeScalars.prefix(Self.maxTitleLength)))
    }

    /// A line item needs a positive maximum. Its resource id finds it before anybody has launched the link.
    func item(hasLineItem: Bool, opensWindow: Bool) -> JSON {
        let lineItem: JSON = [
            "scoreMaximum": .number(points), "label": .string(title), "resourceId": .string(lab),
        ]
        return [
            "type": Self.type, "title": .string(title), "url": .string(url),
            "custom": [
                "lab": .string(lab), PlatformDate.parameter: PlatformDate.variable,
                PlatformDate.userParameter: PlatformDate.userVariable,
            ],
            "lineItem": hasLineItem && points > 0 ? lineItem : .null,
            "window": opensWindow ? ["targetName": "_blank"] : .null,
        ]
    }
}
