package import LabFormat
import LabShell
package import SimKernel

/// A lab prepared for one learner and mode: variables are drawn and replaced, blocks are parsed, blanks and commands are numbered.
package struct LabPlan: Sendable {
    package let lab: Lab
    /// The enhancements that the played steps name; in expert mode without their code.
    package let enhancements: [Enhancement]
    /// The other enhancements in the same files, which a text may link to.
    let otherEnhancements: [Enhancement]
    package let mode: Mode
    /// The case that is played. `lab` still has the parts of all cases.
    package let labCase: LabCase?
    package let variables: [DrawnVariable]
    /// The lab's own setup blocks and data files.
    let setup: [SetupAction]
    let resultFiles: ResultFiles?
    /// The steps that are played in this mode.
    package let steps: [StepPlan]

    /// `optionSeed` shuffles the options of questions; without it they keep the file's order. `caseID` is by default
    /// the lab's first case.
    package init(
        _ lab: Lab, enhancements: [Enhancement] = [], mode: Mode, generator: inout Generator, optionSeed: UInt64? = nil,
        caseID: String? = nil
    ) throws(SessionError) {
        guard lab.modes.contains(mode) else {
            throw .modeNotOffered(mode: mode.rawValue, lab: lab.id, offered: lab.modes.map(\.rawValue))
        }
        var variables = try VariableDraw.values(lab.variables, from: &generator)
        if mode == .demo {
            // A demonstration shows every answer, so it must not share values or a sandbox with the graded attempt.
            generator = Generator(seed: generator.next())
            variables = try VariableDraw.values(lab.variables, from: &generator, avoiding: variables)
        }
        let words = Substitution(variables)
        let labCase: LabCase? = lab.cases.first { caseID == nil || $0.id == caseID }
        if caseID != nil, labCase == nil { throw .noCase(lab: lab.id) }
        let narrowed: Lab = labCase.map(lab.narrowed) ?? lab
        let played = narrowed.steps(playedIn: mode.rawValue)
        guard !played.isEmpty else { throw .noSteps(lab: lab.id, mode: mode.rawValue) }
        var steps: [StepPlan] = []
        for step in played {
            var planner = StepPlanner(
                lab: lab, step: step, number: steps.count + 1, mode: mode, words: words, optionSeed: optionSeed)
            steps.append(try planner.plan())
        }
        let named = Set(played.compactMap { $0.enhancement?.name })
        self.lab = lab
        let shown = mode == .expert ? enhancements.map(\.withoutCode) : enhancements
        self.enhancements = shown.filter { named.contains($0.id) }
        otherEnhancements = shown.filter { !named.contains($0.id) }
        self.mode = mode
        self.labCase = labCase
        self.variables = variables
        setup = SetupAction.plan(narrowed.setup, lab.data, words: words)
        resultFiles = lab.resultFileFilter(words: words).map {
            ResultFiles(hasComputedNames: $0.isComputed, where: $0.includes)
        }
        self.steps = steps
    }

    package var points: Int { steps.reduce(0) { $0 + $1.points } }

    /// This learner's values of the variables.
    package var values: Substitution { Substitution(variables) }

    package func enhancement(_ id: String) -> Enhancement? { (enhancements + otherEnhancements).first { $0.id == id } }

    /// The enhancement that a link points to; nil if the lab does not come with it.
    package func enhancement(topic: String, anchor: String?) -> Enhancement? {
        let all = (enhancements + otherEnhancements).filter { $0.file.hasPrefix(topic.isEmpty ? "" : topic + "/") }
        let inFileOrder = all.sorted { $0.line < $1.line }
        return anchor.map(inFileOrder.first(withAnchor:)) ?? inFileOrder.first
    }

    /// The step that a link within the lab points to, where the introduction belongs to step 1.
    ///
    /// Nil if the anchor is unknown, or if its step is not played in this mode.
    package func step(atAnchor anchor: String?) -> (number: Int, isIntro: Bool, heading: String?)? {
        guard let anchor else { return (1, true, nil) }
        guard let place = lab.place(ofAnchor: anchor) else { return nil }
        guard let id = place.step else { return (1, true, place.heading) }
        return steps.first { $0.id == id }.map { ($0.number, false, place.heading) }
    }

    /// A text of the lab with `${x}` replaced by this learner's values.
    package func replaced(_ text: String) -> String {
        text.utf8.contains(UInt8(ascii: "$")) ? values.text(text) : text
    }
}

extension Lab {
    /// `mode` is the name that a journal records.
    package func steps(playedIn mode: String) -> [Step] {
        steps.filter { $0.modes.isEmpty || $0.modes.contains { $0.rawValue == mode } }
    }

    package func points(in mode: String) -> Int { steps(playedIn: mode).reduce(0) { $0 + $1.points } }
}

extension Enhancement {
    /// Examples and fill-in exercises often contain lines of a step's solution.
    fileprivate var withoutCode: Enhancement {
        var enhancement = self
        enhancement.nodes.removeAll { node in
            switch node {
            case .code, .shell, .given, .fill, .controls, .exercise: true
            case .prose, .quiz, .written, .check, .goal, .view, .pin: false
            }
        }
        return enhancement
    }
}

extension Substitution {
    package init(_ variables: [DrawnVariable]) {
        self.init(Dictionary(variables.map { ($0.name, $0.value) }, uniquingKeysWith: { first, _ in first }))
    }
}
