import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Progress

/// What the home page shows one learner: the courses, the progress in each lab, and where to continue.
struct CatalogueOverview {
    struct Section {
        let title: String
        var audience = ""
        var story = ""
        var rows: [Row]
    }

    struct Row {
        let title: String
        let minutes: Int
        let difficulty: String
        var steps: Int
        var points: Int
        let address: LabAddress
        /// Of the best attempt that counts; nil if the lab has not been started.
        var best: (passedSteps: Int, points: Int, isDone: Bool)?
        /// The titles of unfinished prerequisites. The lab is locked while there are any.
        var requires: [String] = []
        /// Whether a newcomer should start here.
        var isFirst = false
    }

    struct Continuation {
        let title: String
        let address: LabAddress
        let step: Int
        let steps: Int
    }

    private(set) var sections: [Section]
    /// The unfinished lab that was worked on last.
    let continuation: Continuation?

    init(_ labs: LabProvider, learner: String) throws(HostingError) {
        let catalogue = labs.catalogue()
        let (attempts, courses) = try labs.progress(of: learner, in: catalogue.courses)
        let started = attempts.filter { $0.attempt.header.isGraded && $0.inputs > 0 }
        let startedLabs = Set(started.map(\.attempt.header.lab))
        sections = courses.map { Section($0, catalogue: catalogue, startedLabs: startedLabs) }
        let others = catalogue.otherLabs.compactMap { catalogue.labs[$0] }.map { Row($0, attempts: started) }
        if !others.isEmpty { sections.append(Section(title: "More labs", rows: others)) }
        if attempts.isEmpty, sections.first?.rows.isEmpty == false { sections[0].rows[0].isFirst = true }
        continuation =
            started.filter(\.isCurrent).sorted { ($0.last?.clock ?? 0) > ($1.last?.clock ?? 0) }
            .lazy.compactMap { Continuation($0, in: catalogue) }.first
    }
}

extension CatalogueOverview.Section {
    fileprivate init(_ progress: CourseProgress, catalogue: Catalogue, startedLabs: Set<String>) {
        let course = progress.course
        let rows = progress.labs.compactMap { state -> CatalogueOverview.Row? in
            guard let lab = catalogue.labs[state.lab] else { return nil }
            var row = CatalogueOverview.Row(lab, address: LabAddress(lab, in: course))
            if let steps = state.steps, let points = state.of, startedLabs.contains(lab.id) {
                (row.steps, row.points, row.best) = (steps, points, (state.passed, state.points, state.isDone))
            }
            let mode = row.address.mode
            if case .prerequisiteNotDone = progress.refusal(toOpen: lab.id, mode: mode, isGraded: mode.counts) {
                row.requires = progress.missing(for: lab.id).map { catalogue.title(ofLab: $0.lab) }
            }
            return row
        }
        self.init(title: course.title, audience: course.audience, story: course.story, rows: rows)
    }
}

extension CatalogueOverview.Row {
    /// Steps and points are those of `mode`, by default the address's.
    fileprivate init(_ lab: Lab, address: LabAddress, mode: Mode? = nil) {
        let steps = lab.steps(in: mode ?? address.mode)
        self.init(
            title: lab.withoutValues(lab.title), minutes: lab.minutes, difficulty: lab.difficulty.rawValue,
            steps: steps.count, points: steps.reduce(0) { $0 + $1.points }, address: address)
    }

    /// For a lab that is in no course.
    fileprivate init(_ lab: Lab, attempts: [AttemptSummary]) {
        let own = attempts.filter { $0.attempt.header.lab == lab.id }
        let summary = own.best(by: AttemptScore.init)
        self.init(lab, address: LabAddress(lab, in: nil), mode: summary?.mode)
        let isDone = own.contains { $0.passedSteps >= lab.steps(in: $0.mode).count }
        best = summary.map { ($0.passedSteps, $0.last?.record.points ?? 0, isDone) }
    }
}

extension CatalogueOverview.Continuation {
    /// Nil for a finished attempt, or one whose lab is not listed.
    fileprivate init?(_ summary: AttemptSummary, in catalogue: Catalogue) {
        let header = summary.attempt.header
        guard let lab = catalogue.labs[header.lab] else { return nil }
        let steps = lab.steps(in: summary.mode).count
        guard summary.passedSteps < steps else { return nil }
        var address = LabAddress(lab: lab.id)
        address.mode = summary.mode
        address.course = header.course
        self.init(
            title: lab.withoutValues(lab.title), address: address, step: summary.last?.record.step ?? 1, steps: steps)
    }
}

extension AttemptSummary {
    fileprivate var mode: Mode { Mode(rawValue: attempt.header.mode) ?? .lab }
    fileprivate var passedSteps: Int { last?.record.passed ?? 0 }
}
