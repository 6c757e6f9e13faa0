import LabHosting
import LabViews

/// What the free sandbox has instead of tasks: its starting points, and buttons to go back.
struct SandboxPanel {
    let page: LabPage

    func markup() -> Markup {
        let buttons: Markup = """
            <button name="do" value="undo">Undo</button>
            <button name="do" value="again">Reset</button>
            <span class="dim">Not graded, and kept for a day.</span>
            """
        return """
            <section id="tasks" class="starting-points" aria-labelledby="tasks-head">
              <h2 id="tasks-head">Starting points</h2>
              <ul role="list" aria-labelledby="tasks-head">\(StartingPoint.all.map(link))</ul>
              \(page.form(buttons))
            </section>
            """
    }

    private func link(to point: StartingPoint) -> Markup {
        let current: Markup = point.labID == page.address.lab ? " aria-current=\"page\"" : ""
        return "<li><a href=\"\(url: LabAddress(lab: point.labID).path())\"\(current)>\(point.title)</a></li>"
    }
}
