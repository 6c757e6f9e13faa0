import CloudPlatform
import LabEngine
import LabSandbox
import LabScenes
import LabViews
import Scenes
import SimKernel

/// A step's latest charts. A new one takes the scene's place until a second has passed, so that it outlasts queries.
struct ChartTabs {
    private let page: LabPage
    private let titles: [String]
    /// From 1; 0 is the scene.
    private let open: Int
    let chart: ChartScene?

    private static let maxTabs: Int = 6

    init(page: LabPage, session: Session) {
        let sandbox = session.state.sandbox
        let drawn = sandbox.platform.chartHistory.drawn.filter { $0.time.inSeconds >= session.secondsBeforeStep }
        let recent = drawn.suffix(Self.maxTabs).map(\.title)
        let titles =
            recent.isEmpty || page.checkPicture != nil || page.address.scene != nil && page.stage.showsRequests
            ? [] : ChartScene.subjects(in: sandbox).filter { recent.contains($0) }
        let inherited = session.stepStartSandbox.platform.chartHistory.drawn.last
        let isFromEarlierStep =
            session.stepNumber > 1 && inherited?.title == recent.last
            && drawn.last?.time.inSeconds == session.secondsBeforeStep
        let isRecent = drawn.last.map { (sandbox.now - $0.time).inSeconds < 1 } ?? false
        let isNew = !isFromEarlierStep && isRecent && page.still == nil && page.goal == nil
        let newest = titles.firstIndex { isNew && $0 == recent.last }.map { $0 + 1 }
        self.page = page
        self.titles = titles
        open = min(max(page.chartTab ?? newest ?? 0, 0), titles.count)
        chart = open == 0 ? nil : ChartScene(sandbox, focus: Focus([titles[open - 1]])).marking(session.chartMarks)
    }

    func markup(sceneName: String) -> Markup {
        let step = page.earlierStep.map { [("step", String($0))] } ?? []
        let links = (titles.isEmpty ? [] : [sceneName] + titles).enumerated().map { tab, title -> Markup in
            """
            <a class="tool\(if: tab == open, " on")"\(if: tab == open, " aria-current=\"true\"")
              href="\(url: page.address.path("", step + [("chart", String(tab))]))">\(String(title.unicodeScalars.prefix(60)))</a>
            """
        }
        return "<nav id=\"chart-tabs\" aria-label=\"Charts\">\(links)</nav>"
    }
}
