import LabMarkup
import LabScenes
import LabViews
import Scenes

/// Scenes, charts and timelines with their captions.
enum Figures {
    /// - Parameter id: Unique on the page.
    static func scene(_ stage: Stage, _ title: String, id: String) -> Markup {
        var options = RenderOptions()
        options.idPrefix = id
        let scene = stage.scene
        return """
            <figure class="stage">
              \(wide(stage.rendered(options)))
              <figcaption><b>\(title).</b> \(scene.caption)</figcaption>
            </figure>
            """
    }

    /// A picture that is missing, or has nothing to show yet, becomes a frame for the learner's own result.
    static func picture(_ picture: StepView.Picture?, title: String, isSolved: Bool, id: String) -> Markup {
        let moment = isSolved ? "after the solution" : "at the start"
        switch picture {
        case .data(let data)? where isSolved || !data.isEmpty: return ChartFigure.markup(data)
        case .scene(let stage)?: return scene(stage, "\(title), \(moment)", id: id)
        case .timeline(let timeline)? where isSolved || !timeline.isEmpty:
            return "<figure class=\"stage\">\(wide(timeline.rendered(title: title, id: id)))</figure>"
        default:
            return """
                <figure class="chart">
                  <figcaption>\(title)</figcaption>
                  <p class="sketch">Sketch or note what your sandbox shows.</p>
                </figure>
                """
        }
    }

    private static func wide(_ scene: RenderedScene) -> Markup {
        #"<div class="wide" tabindex="0" role="group" aria-label="Scene" translate="no">\#(scene.markup)</div>"#
    }
}

extension StepPicture {
    fileprivate var isEmpty: Bool {
        switch self {
        case .chart(let data), .samples(let data): data.isEmpty
        case .rows(_, let table, _): table.rows.isEmpty
        }
    }
}
