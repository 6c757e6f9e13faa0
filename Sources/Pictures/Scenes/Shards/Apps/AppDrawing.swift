import CloudPlatform
import LabViews
import Wording

/// An application's box with its counts, and its links to the servers that it talks to.
struct AppDrawing {
    let app: AppSnapshot
    let box: Rect
    let canvas: Canvas

    private var isFailing: Bool { app.recentFailure != nil || app.recentLoss != nil }

    private var counts: String {
        let failed = "\(Figure.count(app.failed)) failed"
        let lost = "\(Figure.count(app.lost)) lost"
        guard TextStyle.small.width(of: "\(failed), \(lost)") > box.width - 4 else { return "\(failed), \(lost)" }
        return app.lost > 0 ? lost : failed
    }

    func drawBox() {
        let commands = [
            SceneCommand("Show its figures", "app.figures(\(app.name))"),
            SceneCommand("List the applications", "app.list()"),
        ]
        let label = "\(app.name), \(app.destination), \(app.failed) failed, \(app.lost) lost"
        canvas.named(["app", "clients"]) {
            canvas.part("app-" + app.name, name: app.name, label: label, commands: commands) {
                let ink: Ink = isFailing ? .failure : .rule
                canvas.rect(box, app.isRunning ? .outline : .dashed, ink, radius: 9, key: "box")
                drawTexts()
                if isFailing { canvas.failureMark(at: Point(box.maxX - 3, box.y + 4), radius: 7) }
            }
        }
    }

    private func drawTexts() {
        let ink: Ink = app.hasProblems ? .failure : .dim
        let isConnected = app.isRunning && !app.target.hosts.isEmpty
        let target = isConnected ? "→ " + app.destination : app.destination
        let width = box.width - 4
        guard box.height >= 56 else {
            let both = app.name + (isConnected ? " " : ": ") + target
            let title = TextStyle.bold.width(of: both) <= width - 12 ? both : app.name
            return canvas.labels(title, counts, at: box.centre, detailInk: ink, anchor: .middle, maxWidth: width)
        }
        canvas.labels(
            app.name, target, at: box.centre.moved(0, -8), detailInk: isConnected ? .dim : .warning, anchor: .middle,
            maxWidth: width)
        canvas.text(counts, at: box.centre.moved(0, 17), .small, ink, anchor: .middle, maxWidth: width, key: "counts")
    }

    /// A link that bypasses the routers of a shard is amber.
    func drawLink(_ path: Path, key: String = "") {
        guard app.isRunning else { return }
        let usual: Ink = app.directShard == nil ? .accent : .warning
        let ink = isFailing ? .failure : usual
        canvas.named(["app", "clients", app.name]) {
            canvas.group("link-\(app.name)-\(key)") {
                canvas.stroke(path, ink, width: 2, key: "line")
                if app.rate > 0 { canvas.flow(path, ink, spacing: 28, size: 6, key: "dots") }
            }
        }
    }
}
