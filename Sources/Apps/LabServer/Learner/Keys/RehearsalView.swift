import LabEngine
import LabHosting
import LabTerminal
import LabViews
import QueryLanguage
import Scenes
import Wording

/// A rehearsal on the page: frames of the scene, which keys.js plays, and the figures.
struct RehearsalView: Sendable {
    private typealias Frame = (method: Rehearsal.Method, seconds: Double, scene: ShardsScene)

    private let rehearsal: Rehearsal
    private var frames: [Frame] = []

    private static let maxFramesPerMethod: Int = 16

    init(_ plan: RehearsalPlan) throws(CommandError) {
        var finished: [Frame] = []
        var current: [Frame] = []
        var observations = 0
        var step = 1
        rehearsal = try Rehearsal(plan) { method, seconds, sandbox, isLast in
            if isLast || observations.isMultiple(of: step) {
                current.append((method, seconds, ShardsScene(sandbox, focus: .everything)))
            }
            observations += 1
            if isLast {
                finished += current.dropLast().filter { $0.seconds < seconds } + current.suffix(1)
                current = []
                observations = 0
                step = 1
            } else if current.count == Self.maxFramesPerMethod {
                // The duration is not known in advance, so every other frame is dropped whenever there are too many.
                current = stride(from: 0, to: current.count, by: 2).map { current[$0] }
                step *= 2
            }
        }
        frames = finished
    }

    func markup(for form: KeysForm, layout: SceneLayout) -> Markup {
        let text = RehearsalText(rehearsal)
        let pictures = frames.enumerated().map { index, frame -> Markup in
            var options = RenderOptions(layout: layout)
            options.idPrefix = "frame\(index)"
            options.headlineNames = []
            options.extents = frames[0].scene.extents
            let time = Figure.span(minutes: Int64((frame.seconds / 60).rounded(.up)))
            return """
                <figure\(if: index < frames.count - 1, " hidden")>
                  <figcaption><b>\(RehearsalText.name(of: frame.method))</b> after \(time). <span class="dim">Document counts are those of the sample.</span></figcaption>
                  \(RenderedScene(frame.scene, options: options).markup)
                </figure>
                """
        }
        let headings = RehearsalText.headings.map { title -> Markup in "<th scope=\"col\">\(title)</th>" }
        let rows = text.rows.map { row -> Markup in
            "<tr><th scope=\"row\">\(row[0])</th>\(row.dropFirst().map { cell -> Markup in "<td>\(cell)</td>" })</tr>"
        }
        let point = ShardedSample.startingPoint(
            upload: form.upload, options: form.options, question: form.question, after: rehearsal)
        let open = point.map { point -> Markup in
            "<a class=\"button\" href=\"\(url: LabAddress(lab: point.labID).path())\">Continue in the sandbox</a>"
        }
        return """
            <section class="card" id="rehearsal">
              <header><h2>\(text.title)</h2>\(open)</header>
              \(pictures)
              <p class="player" hidden>
                <button type="button" class="small">Play</button>
                <input type="range" aria-label="Moment of the rehearsal" max="\(frames.count - 1)" value="\(frames.count - 1)">
              </p>
              <table><thead><tr><td></td>\(headings)</tr></thead><tbody>\(rows)</tbody></table>
              <p>\(text.assumptions)</p>
              \(text.notes.map { note -> Markup in "<p class=\"dim\">\(note)</p>" })
            </section>
            """
    }
}
