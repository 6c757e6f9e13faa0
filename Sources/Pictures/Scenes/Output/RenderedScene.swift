package import LabViews

package struct RenderOptions: Sendable {
    /// Distinguishes the ids of several scenes on one page.
    package var idPrefix = "s"
    /// Whether parts link to their menus.
    package var isInteractive = false
    /// Thumbnails have no text.
    package var showsText = true
    package var goals: [SceneGoal] = []
    /// The scene after the step's solution.
    package var target: (any Scene)?
    /// Menus leave out commands that call one of these methods, such as "sh.addShard".
    package var hiddenMethods: [String] = []

    package init() {}

    func offers(_ command: SceneCommand) -> Bool {
        !hiddenMethods.contains { command.code.firstRange(of: $0 + "(") != nil }
    }
}

/// A scene as SVG.
package struct RenderedScene: Sendable {
    package let parts: [Part]
    package let texts: [DrawnText]

    private let kind: String
    private let label: String
    private let options: RenderOptions
    private let content: Markup

    package static let bounds = Rect(-4, -4, 888, 308)

    package init(_ scene: any Scene, options: RenderOptions = RenderOptions()) {
        let canvas = Canvas(options)
        scene.draw(on: canvas, anyTarget: options.target)
        if options.showsText { HeadlineColumn(scene.headlines, goals: options.goals).draw(on: canvas) }
        (parts, texts, content) = (canvas.parts, canvas.texts, canvas.markup)
        kind = scene.kind
        // A thumbnail shows a solved step, so its caption could give an answer away.
        label = options.showsText ? "\(scene.title). \(scene.caption)" : scene.title
        self.options = options
    }

    /// An element for a page that includes `Theme.colours` and `Theme.scenes`.
    package var markup: Markup { element(style: "") }

    /// A standalone SVG file.
    package var file: String {
        let style: Markup = """
            <style>\(raw: Theme.colours)\(raw: Theme.scenes)</style>
            \(if: options.showsText, "<rect x=\"-4\" y=\"-4\" width=\"100%\" height=\"100%\" class=\"solid k-card\"/>")
            """
        return element(style: style).source + "\n"
    }

    private func element(style: Markup) -> Markup {
        let box = options.showsText ? Self.bounds : Canvas.bounds.inset(-4, -4)
        return """
            <svg xmlns="http://www.w3.org/2000/svg" class="scene" data-scene="\(kind)"
              viewBox="\(px: box.x) \(px: box.y) \(px: box.width) \(px: box.height)"
              role="\(options.isInteractive ? "group" : "img")" aria-label="\(label)">
              \(style)
              <defs>
                <pattern id="\(options.idPrefix)-hatch" width="6" height="6" patternUnits="userSpaceOnUse"
                  patternTransform="rotate(45)"><rect width="3" height="6" class="stripe"/></pattern>
              </defs>
              \(content)
            </svg>
            """
    }

    /// Texts that overlap each other or leave the picture.
    package var layoutProblems: [String] {
        texts.enumerated().flatMap { index, one in
            (Self.bounds.contains(one.box) ? [] : ["\"\(one.text)\" is clipped"])
                + texts[..<index].filter { $0.box.intersects(one.box) }.map {
                    "\"\(one.text)\" overlaps \"\($0.text)\""
                }
        }
    }
}
