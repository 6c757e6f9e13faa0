import LabEngine
import LabFormat
import LabLibrary
import LabViews
import SimKernel
import Testing

@testable import LabTerminal

@Suite("The bundled labs at the terminal")
struct BundledTextTests {
    private static let pointerWords: Set<Substring> = [
        "click", "clicks", "clicked", "clicking", "drag", "drags", "dragged", "dragging", "slider", "sliders", "hover",
    ]
    /// After these words, a click is an event that an app logs.
    private static let determiners: Set<Substring> = ["every", "each", "their", "today's", "a", "the", "of"]

    @Test(arguments: LabsFolder.bundled.ids())
    func noTextAsksForAPointer(id: String) throws {
        let lab = try PlayableLab.edition(LabSearchPath.bundled.texts(of: id)).lab
        var generator = Generator(seed: 1)
        let plan = try LabPlan(lab, mode: .lab, generator: &generator)
        var lines: [String] = []
        for step in plan.steps {
            let page = StepPage(plan: plan, step: step, surface: Surface(), entered: [:], held: [])
            if step.number == 1 { lines += lab.intro.proseTexts.flatMap { page.prose.lines($0) } }
            lines += page.lines() + (step.hints + [step.passed ?? ""]).flatMap { page.prose.lines($0) }
        }
        let words = lines.joined(separator: " ").lowercased().split { !$0.isLetter && $0 != "'" }
        let found = words.indices.dropFirst().filter { index in
            let isEvent = words[index].hasPrefix("click") && Self.determiners.contains(words[index - 1])
            return Self.pointerWords.contains(words[index]) && !isEvent
        }
        #expect(found.map { words[($0 - 1)...].prefix(8).joined(separator: " ") } == [])
    }
}
