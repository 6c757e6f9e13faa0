import LabEngine
import LabFormat
import LabMarkup
import LabViews
import Storage

/// A lab in the catalogue, with one learner's progress.
struct ListedLab {
    struct Result {
        let passedSteps: Int
        let points: Int
        let isDone: Bool
    }

    /// A deadline as it applies to the learner.
    struct Due {
        let seconds: Int64
        let text: String
        let isExtended: Bool
        let hasPassed: Bool
    }

    let title: String
    /// In the lab's language.
    let markedTitle: Markup
    /// Without links: the whole card is one.
    let description: Markup
    let minutes: Int
    let difficulty: Difficulty
    var address: LabAddress
    var steps: Int
    var points: Int
    /// Of the best attempt that counts; nil if the lab has not been started.
    var best: Result?
    /// The titles of unfinished prerequisites. The lab is locked while there are any.
    var requires: [String] = []
    var due: Due?

    var id: String { address.lab }
    var isDone: Bool { best?.isDone == true }
    var isOverdue: Bool { due?.hasPassed == true && !isDone }
    /// The same in every course and mode, so that a browser loads it once.
    var thumbnailPath: String { LabAddress(lab: id).path(Thumbnails.fileName) }

    /// Steps and points are those of `mode`, by default the address's.
    init(_ lab: Lab, address: LabAddress, mode: Mode? = nil) {
        let played = lab.steps(in: mode ?? address.mode)
        title = lab.withoutValues(lab.title)
        let prose = ProseMarkup(lab)
        markedTitle = prose.marked(lab.title)
        description = prose.title(lab.description ?? "", allowsLinks: false)
        (minutes, difficulty, self.address) = (lab.minutes, lab.difficulty, address)
        steps = played.count
        points = played.reduce(0) { $0 + $1.points }
    }

    /// For a lab that is in no course.
    init(_ lab: Lab, attempts: [AttemptSummary]) {
        let own = attempts.filter { $0.attempt.header.lab == lab.id }
        let summary = own.best(by: AttemptScore.init)
        self.init(lab, address: LabAddress(lab, in: nil), mode: summary?.mode)
        let isDone = own.contains { $0.passedSteps >= lab.steps(in: $0.mode).count }
        best = summary.map { Result(passedSteps: $0.passedSteps, points: $0.status.points, isDone: isDone) }
    }
}

extension AttemptSummary {
    var mode: Mode { Mode(rawValue: attempt.header.mode) ?? .lab }
    var passedSteps: Int { status.passedSteps }
}
