import BSON
import LabSandbox
import LabViews
import Wording

/// Each saga as a row of steps, with arrows back for its compensations.
struct SagaRows {
    let sagas: [Saga]
    /// Sagas that have not run yet.
    let planned: [String]

    private static let maxRows = 2
    private static let shortStates: [String: String] = [
        "done, then undone": "undone", "result not logged": "not logged",
    ]

    private static func maxSteps(on canvas: Canvas) -> Int { canvas.pick(4, narrow: 3) }

    func draw(in area: Rect, on canvas: Canvas) {
        let open = sagas.indices.filter { sagas[$0].isPartlyApplied }
        let shown = (sagas.indices.filter { !open.contains($0) } + open).suffix(Self.maxRows).sorted()
        let dashed = planned.prefix(Self.maxRows - shown.count)
        let rows = area.inset(0, canvas.pick(8, narrow: 0))
            .rows(shown.count + dashed.count, gap: canvas.pick(12, narrow: 4), maxHeight: canvas.pick(136, narrow: 100))
        for (index, row) in zip(shown, rows) { draw(sagas[index], in: row, on: canvas) }
        for (name, row) in zip(dashed, rows.dropFirst(shown.count)) {
            canvas.group("saga-" + name) {
                canvas.node(row, "Saga \(name)", "not started yet", border: .dim, fill: .dashed)
            }
        }
        guard sagas.count > shown.count else { return }
        let hiddenOpen = open.count { !shown.contains($0) }
        let text = counted(sagas.count - shown.count, "more saga") + (hiddenOpen > 0 ? ", \(hiddenOpen) half done" : "")
        let ink: Ink = hiddenOpen > 0 ? .failure : .dim
        if canvas.isNarrow {
            canvas.textIfFree("+\(sagas.count - shown.count)", at: Point(area.x + 8, rows[0].maxY - 10), .small, ink)
        } else {
            canvas.text(text, at: Point(area.x + 16, rows[0].maxY - 12), .small, ink, maxWidth: 200)
        }
    }

    private func draw(_ saga: Saga, in row: Rect, on canvas: Canvas) {
        let id: ShellCode? = saga.id.string.map { "\($0)" } ?? saga.id.int64.map { "\($0)" }
        var commands = [SceneCommand("Show the log", "saga.log()")]
        if let id, !saga.isOver { commands.append(SceneCommand("Continue it", "saga.resume(\(id))")) }
        canvas.part("saga-" + saga.name, name: saga.name, label: saga.sentence, commands: commands) {
            canvas.rect(row, .outline, .rule, radius: 12, key: "box")
            let (inner, line): (Rect, Double) = (
                row.inset(canvas.pick(16, narrow: 7), 0), row.y + canvas.pick(20, narrow: 13)
            )
            let ink: Ink = saga.isPartlyApplied ? .failure : saga.state == .completed ? .good : .accent
            let width = TextStyle.small.width(of: saga.stateText) + 16
            let room: Double = row.width - canvas.pick(220, narrow: width + 18)
            canvas.text("Saga \(saga.name)", at: Point(inner.x, line), .bold, maxWidth: room)
            canvas.pill(
                saga.stateText, at: Point(inner.maxX + 2 - width / 2, line), ink,
                maxWidth: canvas.pick(180, narrow: width), key: "state")
            // Show the steps leading up to the one at which the saga stopped.
            let last: Int = saga.steps.firstIndex { $0.state == .failed || $0.state == .pending } ?? saga.steps.count
            let end = min(max(last + 1, Self.maxSteps(on: canvas)), saga.steps.count)
            let steps = max(end - Self.maxSteps(on: canvas), 0)..<end
            let boxes = Rect(inner.x, line + canvas.pick(22, narrow: 13), inner.width, canvas.pick(50, narrow: 33))
                .columns(
                    steps.count, gap: steps.count > 2 ? canvas.pick(26, narrow: 20) : canvas.pick(80, narrow: 50),
                    maxWidth: 180)
            for (position, (index, box)) in zip(steps, boxes).enumerated() {
                let next: Rect? = position + 1 < boxes.count ? boxes[position + 1] : nil
                canvas.group("step-\(index)") { drawStep(index, of: saga, in: box, next: next, on: canvas) }
            }
        }
    }

    private func drawStep(_ index: Int, of saga: Saga, in box: Rect, next: Rect?, on canvas: Canvas) {
        let (step, state) = (saga.steps[index], saga.state(ofStep: index))
        canvas.rect(box, state.ink == .dim ? .dashed : .tinted, state.ink, radius: 9, key: "box")
        let title = saga.steps.count > Self.maxSteps(on: canvas) ? "\(index + 1). \(step.name)" : step.name
        let fits: Bool = !canvas.isNarrow || TextStyle.small.width(of: state.text) <= box.width - 8
        canvas.labels(
            title, fits ? state.text : Self.shortStates[state.text] ?? state.text, at: box.centre, detailInk: state.ink,
            anchor: .middle, maxWidth: box.width - 8)
        if step.state == .failed { canvas.failureMark(at: Point(box.maxX - 3, box.y + 3), radius: 7) }
        guard let next else { return }
        let hasPassed = step.state == .done || step.state == .compensated
        canvas.arrow(box.right.moved(4, 0), next.left.moved(-4, 0), .dim, hasPassed ? .solid : .dashed)
        guard hasPassed, saga.state != .running, saga.state != .completed else { return }
        let (from, to) = (next.bottom.moved(-12, 3), box.bottom.moved(12, 3))
        let control = from.toward(to, share: 0.5).moved(0, canvas.pick(30, narrow: 12))
        let isUndone = step.state == .compensated
        let ink: Ink = isUndone ? .accent : .failure
        canvas.stroke(.curve(from, via: control, to), ink, isUndone ? .solid : .dashed)
        if isUndone {
            canvas.stroke(.arrowhead(at: to, from: control), ink)
        } else {
            canvas.failureMark(at: control.moved(0, canvas.pick(-15, narrow: -6)), radius: canvas.pick(7, narrow: 5.5))
        }
        let text = isUndone ? "compensation" : step.compensation == nil ? "no compensation" : "not undone"
        canvas.text(
            text, at: control.moved(0, canvas.pick(0, narrow: 6)), .small, ink, anchor: .middle,
            maxWidth: from.x - to.x + 16)
    }
}

extension Saga {
    var name: String { String(ValueText.of(id).prefix(200)) }

    /// Whether some steps are in effect and others are not. A saga only stays "running" if its program has crashed.
    var isPartlyApplied: Bool { !isOver || state == .uncompensated }

    var stateText: String {
        state == .running || state == .compensating ? "crashed while \(state.rawValue)" : state.rawValue
    }

    func state(ofStep index: Int) -> (text: String, ink: Ink) {
        switch steps[index].state {
        case .done: state == .running || state == .completed ? ("done", .good) : ("still in effect", .warning)
        case .failed: ("failed", .failure)
        case .compensated: ("done, then undone", .accent)
        case .pending:
            state == .running && steps.firstIndex { $0.state == .pending } == index
                ? ("result not logged", .warning) : ("not started", .dim)
        }
    }

    var sentence: String {
        let failed: String = steps.first { $0.state == .failed }?.name ?? "a step"
        switch state {
        case .running:
            return
                "The saga \(name) stopped before it had logged the result of \(steps.first { $0.state == .pending }?.name ?? "a step")."
        case .completed: return "Every step of the saga \(name) is done."
        case .compensated: return "In the saga \(name), \(failed) failed, so the steps before it were undone."
        case .failed: return "The saga \(name) failed at its first step, so there was nothing to undo."
        case .compensating, .stuck, .uncompensated:
            return "In the saga \(name), \(failed) failed, but an earlier step is still in effect."
        }
    }
}
