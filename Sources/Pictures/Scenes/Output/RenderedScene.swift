package import LabViews

package struct RenderOptions: Sendable, Equatable {
    /// Distinguishes the ids of several scenes on one page.
    package var idPrefix = "s"
    package var layout: SceneLayout
    /// Whether parts link to their menus.
    package var isInteractive = false
    /// False for an earlier state of the sandbox, to which no command can apply.
    package var hasMenus = true
    /// Whether boxes have + and −, which act on `present`.
    package var allowsResizing = true
    /// A thumbnail has no headlines, and no text but names.
    package var isThumbnail = false
    /// Whether to leave out the scene's sentence, which may judge what it shows.
    package var hidesCaption: Bool = false
    /// The scale extents of the step's tries, and of the playback if the scene is one of its frames.
    package var extents: [Scale: Double] = [:]
    package var goals: [SceneGoal] = []
    /// In a check's run: the measures that the step's tasks grade. Their figures may come from other runs.
    package var gradedMeasures: Set<String> = []
    /// Whether the run goes on after the moment that is drawn, so that its totals are not final.
    package var isMidRun = false
    package var handles: [SceneHandle] = []
    /// Whether the scene stands beside its step's cards and tasks, which leave it few headlines to show.
    package var isOnStage = false
    /// False if the tasks are in view.
    package var showsGoalFigures = true
    /// The headlines to draw, by their names in `scene:` links.
    package var headlineNames: Set<String> = [Headline.linkName]
    /// The scene after the step's solution.
    @ComparedScene package var target: (any Scene)?
    /// The scene of the sandbox on which commands run, while another moment or a copy is drawn.
    @ComparedScene package var present: (any Scene)?
    /// The scene at the end of the previous try. A scene that is a chart over time draws its line in grey.
    @ComparedScene package var previous: (any Scene)?
    /// Menus leave out commands that call one of these methods, such as "sh.addShard".
    package var hiddenMethods: [String] = []

    package init(layout: SceneLayout = .wide) { self.layout = layout }

    func offers(_ command: SceneCommand) -> Bool {
        hasMenus && !hiddenMethods.contains { $0 == command.equivalent || command.code.firstRange(of: $0 + "(") != nil }
    }
}

/// Makes a property that holds a scene of any kind `Equatable`.
@propertyWrapper
package struct ComparedScene: Sendable, Equatable {
    package var wrappedValue: (any Scene)?

    package init() {}

    package static func == (one: Self, other: Self) -> Bool {
        guard let scene = one.wrappedValue else { return other.wrappedValue == nil }
        return other.wrappedValue.map { scene.isEqual(to: $0) } ?? false
    }
}

/// A scene as SVG.
package struct RenderedScene: Sendable {
    package let parts: [Part]
    package let texts: [DrawnText]

    private let partNames: Set<String>
    private let headlines: [Headline]
    private let kind: String
    private let label: String
    private let options: RenderOptions
    private let content: Markup
    private let ownBounds: Rect?
    private let chart: TimeChart?

    package init(_ scene: any Scene, options: RenderOptions = RenderOptions()) {
        // A thumbnail shows a solved step, so its caption could give an answer away.
        let label = options.isThumbnail || options.hidesCaption ? scene.title : "\(scene.title). \(scene.caption)"
        self.init(kind: scene.kind, label: label, headlines: scene.headlines, options: options) { canvas in
            scene.draw(on: canvas, anyTarget: options.target)
        }
    }

    /// - Parameter label: The text for screen readers.
    init(kind: String, label: String, headlines: [Headline] = [], options: RenderOptions, draw: (Canvas) -> Void) {
        let canvas = Canvas(options)
        draw(canvas)
        let entries = HeadlineEntry.all(headlines, options: options)
        ownBounds = canvas.ownBounds
        chart = canvas.fluidChart
        if !options.isThumbnail, ownBounds == nil {
            switch options.layout {
            case .wide: HeadlineColumn(entries).draw(on: canvas)
            case .narrow: HeadlineRow(entries).draw(on: canvas)
            }
        }
        parts = canvas.parts
        texts = canvas.texts
        content = "\(canvas.markup)\(canvas.overlay)"
        partNames = canvas.names
        self.headlines = headlines
        self.kind = kind
        self.label = label
        self.options = options
    }

    /// Everything that a `scene:` link can name.
    package var names: Set<String> { partNames.union(headlines.flatMap(\.linkNames)) }

    private static func numbers(of box: Rect) -> Markup {
        "\(px: box.x) \(px: box.y) \(px: box.width) \(px: box.height)"
    }

    /// An element for a page that includes the style sheets of `Theme`.
    package var markup: Markup {
        guard let chart else { return element(style: "") }
        return """
            <div class="fluid\(options.layout.pick("", narrow: " narrow"))" data-scene="\(kind)" role="group"
              aria-label="\(label)">\(chart.markup())</div>
            """
    }

    /// A standalone SVG file.
    package var file: String {
        let style: Markup = """
            <style>\(raw: Theme.colours)\(raw: Theme.scenes)\(raw: Theme.charts)</style>
            \(if: !options.isThumbnail, "<rect x=\"-4\" y=\"-4\" width=\"100%\" height=\"100%\" class=\"solid k-card\"/>")
            """
        return element(style: style).source + "\n"
    }

    private var viewBox: Rect {
        // It does not depend on the headlines that there are, so that it stays the same during a playback.
        let mayHaveHeadlines = !options.headlineNames.isEmpty || options.showsGoalFigures && !options.goals.isEmpty
        let isBare = options.isThumbnail || !mayHaveHeadlines
        return (ownBounds ?? (isBare ? options.layout.bounds : nil))?.inset(-4, -4) ?? options.layout.viewBox
    }

    private func element(style: Markup) -> Markup {
        let classes = "scene" + options.layout.pick("", narrow: " narrow") + (ownBounds == nil ? "" : " tall")
        return """
            <svg xmlns="http://www.w3.org/2000/svg" class="\(classes)" data-scene="\(kind)"
              viewBox="\(Self.numbers(of: viewBox))"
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
            (viewBox.contains(one.box) ? [] : ["\"\(one.text)\" is clipped"])
                + texts[..<index].filter { $0.box.intersects(one.box) }.map {
                    "\"\(one.text)\" overlaps \"\($0.text)\""
                }
        }
    }
}
