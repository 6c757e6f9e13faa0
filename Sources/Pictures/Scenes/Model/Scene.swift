package import LabSandbox
package import LabViews

/// A typed snapshot of one aspect of a sandbox, and how to show it.
///
/// The page, the playback, the catalogue's thumbnails, the evidence page and the terminal all use the same snapshot.
/// A snapshot is taken for each input, and for up to a few thousand points in time during a playback.
package protocol Scene: Sendable, Equatable {
    /// The name in a lab's `scene:` key and in the `data-scene` attribute.
    static var kind: String { get }
    static var title: String { get }
    /// Code that contains one of these texts, such as "traffic.", suggests this scene.
    static var keywords: [String] { get }

    /// The names that a step's `parts:` can select, oldest first. Empty if the sandbox has nothing for this scene.
    static func subjects(in sandbox: Sandbox) -> [String]
    /// Whether a learner can choose this scene. By default, it must have a subject.
    static func isAvailable(in sandbox: Sandbox) -> Bool
    /// The handles that the scene can draw with these parts.
    static func handles(in focus: Focus) -> [SceneHandle.Kind]

    init(_ sandbox: Sandbox, focus: Focus)

    /// The same scene, sharing the expensive results of the previous snapshot of a playback if they still apply.
    func reusing(_ earlier: any Scene) -> Self

    /// - Parameter target: The scene after the step's solution. What differs is drawn as a dashed outline.
    func draw(on canvas: Canvas, target: Self?)

    /// One sentence about the current state.
    var caption: String { get }
    var captionIsFailure: Bool { get }
    /// Large figures beside the drawing. The step's goals come first, and at most three are shown in all.
    var headlines: [Headline] { get }
    /// The same information as the drawing, for screen readers and the terminal.
    var tables: [SceneTable] { get }
    /// What a terminal shows instead of the headlines and tables, if the drawing can be made of characters.
    func textDrawing(on surface: Surface) -> [String]?
    /// The value that the time chart plots.
    var level: Level? { get }
    /// Whether the drawing has a time axis of its own, and so shows a whole run at its end.
    var showsHistory: Bool { get }
    /// A further value, which the chart of a check's run plots if the task's quantity marks it.
    func level(of measure: String) -> Level?
    /// The maximum value that each of the scene's scales must fit.
    var extents: [Scale: Double] { get }
    /// Names in `parts:` that are not subjects but mean something to this scene, such as a document to show.
    var extraParts: [String] { get }
    /// Names in `parts:` that may still be missing after the step's solution, because a later step creates them.
    var plannedParts: [String] { get }

    /// What happened since an earlier snapshot, the most important first. A playback slows down at each event.
    func events(since earlier: Self) -> [SceneEvent]
}

extension Scene {
    /// The scene of what the focus may show of a sandbox.
    package init(showing sandbox: Sandbox, focus: Focus) {
        if focus.showsOnlySymptoms {
            self.init(sandbox.symptoms, focus: focus)
        } else {
            self.init(sandbox, focus: focus)
        }
    }

    package static func isAvailable(in sandbox: Sandbox) -> Bool { !subjects(in: sandbox).isEmpty }
    package static func handles(in focus: Focus) -> [SceneHandle.Kind] { [] }

    package var kind: String { Self.kind }
    package var title: String { Self.title }
    package var extents: [Scale: Double] { [:] }
    package var extraParts: [String] { [] }
    package var plannedParts: [String] { [] }
    package var captionIsFailure: Bool { false }
    package var showsHistory: Bool { false }

    package var showsFailure: Bool { captionIsFailure || level?.isFailing ?? false }

    package func level(of measure: String) -> Level? { nil }

    package func reusing(_ earlier: any Scene) -> Self { self }

    package func textDrawing(on surface: Surface) -> [String]? { nil }

    package func events(sinceAny earlier: any Scene) -> [SceneEvent] { (earlier as? Self).map(events) ?? [] }

    package func isEqual(to other: any Scene) -> Bool { self == other as? Self }

    func draw(on canvas: Canvas, anyTarget: (any Scene)?) { draw(on: canvas, target: anyTarget as? Self) }
}
