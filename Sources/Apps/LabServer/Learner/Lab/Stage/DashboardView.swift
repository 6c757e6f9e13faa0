import LabMarkup
import LabScenes
import LabViews

/// The dashboard in the scene's place: the symptom, the links to the tabs, and the open tab.
///
/// tween.js updates it in place, and only changes text that is the whole content of an element.
struct DashboardView {
    private let page: LabPage
    private let dashboard: StepDashboard
    private let symptom: StepDashboard.Panel?

    init(page: LabPage, dashboard: StepDashboard) {
        (self.page, self.dashboard, symptom) = (page, dashboard, dashboard.symptom)
    }

    var caption: String { symptom?.chart?.headline ?? "Dashboard" }

    func markup() -> Markup {
        let tabs: [String] = dashboard.tabs
        let open: Int = page.address.tab.flatMap { (1...tabs.count).contains($0) ? $0 - 1 : nil } ?? 0
        let panels: [StepDashboard.Panel] = dashboard.panels(onTab: open)
        let links: [Markup] = tabs.enumerated().map { index, name in
            #"<a href="\#(url: path(toTab: index))"\#(if: index == open, #" aria-current="true""#)>\#(name)</a>"#
        }
        let charts: [DashboardChart] = (panels + (symptom.map { [$0] } ?? [])).compactMap(\.chart)
        return """
            <div class="board" translate="yes">
              \(symptom.map { "<div class=\"symptom\">\($0.markup)</div>" })
              <div class="board-bar">
                <nav aria-label="Tabs of the dashboard">\(links)</nav>
                \(DashboardChart.legend(of: charts))
              </div>
              <div class="board-tab" id="tab-\(open + 1)" tabindex="0" role="group" aria-label="\(tabs[open])">
                \(panels.map(\.markup))
              </div>
            </div>
            """
    }

    private func path(toTab index: Int) -> String {
        var address: LabAddress = page.address
        address.tab = index == 0 ? nil : index + 1
        return address.path("", page.earlierStep.map { [("step", "\($0)")] } ?? []) + "#sandbox"
    }
}
