import LabEngine
import LabFormat
import LabViews
import Wording

/// A step's controls and the learner's tries, as lines.
struct TryText {
    let plan: LabPlan
    let surface: Surface

    func controls(_ block: ControlsBlock, canRun: Bool) -> [String] {
        var lines: [String] = [surface.paint("Controls:", .bold)]
        for control in block.controls {
            let unit: String = control.unit.isEmpty ? "" : " \(control.unit)"
            lines += wrapped("\(control.name) (\(control.label)): \(control.validValues)\(unit)")
        }
        guard canRun else { return lines }
        lines.append("Each try starts from the same state. For example:")
        return lines + ["  " + surface.paint(TrySettings(defaultsOf: block).input.line(), .cyan)]
    }

    func form(_ form: FormPlan) -> [String] {
        let settings = TrySettings(defaultsOf: form.block)
        let reals = form.block.controls.flatMap { $0.counterparts + $0.initial.counterparts }
        var lines = ["Type this, with the values that you choose:"]
        lines += form.example.split(separator: "\n").flatMap { wrapped(String($0)) }.map { surface.paint($0, .cyan) }
        lines += form.block.controls.flatMap { wrapped("\($0.label): \($0.spellings)", first: "- ") }
        return lines + reals.flatMap { wrapped("In \($0.software): \(settings.inserted(into: $0.text))", first: "") }
    }

    /// The real counterparts of the latest try's settings, then all tries.
    func results(_ results: [TryResult], latest: TryResult) -> [String] {
        var lines: [String] = []
        for (control, option) in zip(latest.settings.controls, latest.settings.chosen) {
            for real in control.counterparts + option.counterparts {
                lines += wrapped("In \(real.software): \(latest.settings.inserted(into: real.text))", first: "")
            }
        }
        lines.append(surface.paint("Your tries:", .bold))
        for result in results {
            let mark: String = result.number == latest.number ? " (current)" : ""
            let typed: String = result.typed.map { ", then \($0)" } ?? ""
            lines += wrapped("\(result.number). \(result.settings.input.line())\(typed)\(mark)")
            for case let quantity? in result.quantities { lines += wrapped(quantity.sentence, first: "     ") }
            if let verdict = result.verdict { lines += wrapped(verdict, first: "     ") }
        }
        return lines
    }

    private func wrapped(_ text: String, first: String = "  ") -> [String] {
        TextWrapping.wrap(TerminalText.clean(plan.replaced(text)), width: surface.width, first: first, rest: "     ")
    }
}
