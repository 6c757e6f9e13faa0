import Classroom
import LabEngine
package import LabFormat
import LabLibrary
package import Storage
import SystemIO
import Wording

/// Opens the attempt that the options of `shardlab run` select, and plays it.
package struct AttemptLauncher {
    /// Seconds before each command of a demonstration, so that an audience can read it.
    private static let demoPause = 1.2
    private static let presenterNotice: String =
        "Enter continues. Type a command to try it, or :wrong for a typical mistake."

    /// Nil to open the next lab of the course.
    private let lab: String?
    private let course: String
    private let learner: LearnerChoice
    private let data: any DataOptions
    private let labsPath: String?
    package var mode = Mode.lab
    package var seed: UInt64?
    /// The case to practise.
    package var caseID: String?
    /// The step at which practice starts.
    package var step: Int?
    /// The number of an earlier attempt to return to.
    package var attempt: Int?
    package var startsAgain = false
    /// Whether the offer of a new edition is accepted without asking.
    package var movesToNewEdition = false
    /// The name or join code of the class whose assignment is opened.
    package var className: String?

    package init(lab: String?, course: String, learner: LearnerChoice, data: any DataOptions, labsPath: String?) {
        self.lab = lab
        self.course = course
        self.learner = learner
        self.data = data
        self.labsPath = labsPath
    }

    package static func defaultMode(in course: Course?) -> Mode {
        guard let modes = course?.modes, !modes.contains(.lab) else { return .lab }
        return modes.first(where: \.counts) ?? modes.first ?? .lab
    }

    package var isStored: Bool { PersistedSession.isStored(mode: mode, startsAtStep: step != nil) }

    /// - Parameter driverPort: The value of `--driver-port`, for the command that resumes the attempt.
    package func play(with player: SessionPlayer, driverPort: Int?) throws -> PlayResult {
        var player = player
        let library = player.library
        if let lab, let tutorial = try ConvertedTutorial.ifNeeded(lab) { return try play(tutorial, with: player) }
        // An unstored session only reads the store, and works without one.
        let store = try isStored ? data.store() : (try? data.storeToRead()) ?? DataStore()
        let learner = try isStored ? learner.player(in: store, canAsk: player.isTyped) : learner.stored(in: store)
        func guide(_ course: Course) throws -> CourseGuide {
            try CourseGuide(
                course, learner: learner, library: library, store: isStored || data.location().hasStore() ? store : nil,
                dataOptions: data.arguments)
        }
        let before = try library.course(played: course, lab: self.lab).map(guide)
        let lab = try chosenLab(before)
        let isPractice: Bool = seed != nil || caseID != nil || step != nil
        let texts = store.restoringFiles(of: try self.texts(of: lab, in: library, for: learner, store))
        let edition = try PlayableLab.edition(texts)
        try before?.checkMayPlay(edition.lab.id, mode: mode, counts: mode.counts && !isPractice)
        try before?.checkEdition(edition, path: texts.path)
        // After an upgrade, no server may have told the store about the bundled puzzles yet.
        if isStored, edition.lab.isPuzzle, library.folder(ofLab: lab)?.isBundled == true {
            try store.recordPuzzles(among: [edition.lab])
        }
        let assignment = try AssignmentOpening(
            edition.lab, from: library, learner: learner, className: className, mode: mode, isPractice: isPractice,
            in: store)
        // The error for an unknown case lists the cases, so the assignment must have allowed practice first.
        let seed: UInt64? = try caseID.map { try edition.lab.seed(ofOption: $0, from: self.seed) } ?? self.seed
        let requested = SessionIdentity(
            course: course, lab: edition.lab.id, learner: learner, practiceSeed: seed, salt: assignment.salt)
        let puzzle: PuzzleOpening? =
            edition.lab.isPuzzle && isStored && !isPractice
            ? PuzzleOpening(
                edition: edition, texts: texts, library: library, requested: requested, mode: mode,
                className: className, store: store,
                canAsk: player.isTyped) : nil
        let identity =
            try (startsAgain ? puzzle : nil)?.anotherIdentity(in: assignment.scope)
            ?? openedIdentity(requested, of: edition.lab, in: assignment.scope, store)
        var call = RunCall(
            lab: lab, learner: try store.argument(for: learner), course: course, mode: mode, seed: seed, step: step,
            isPlain: player.isPlain, dataOptions: data.arguments, labsPath: labsPath)
        (call.driverPort, call.className) = (driverPort, className)
        guard isStored else {
            assignment.recordDemo()
            return try playUnstored(edition, identity, player, call, limits: assignment.practiceLimits)
        }
        guard try assignment.confirmStart(canAsk: player.isTyped) else { return .success }
        let opening = AttemptOpening(
            edition: edition, texts: texts, identity: identity, mode: mode, store: store, scope: assignment.scope,
            canAsk: player.isTyped)
        let attempt = try opening.attempt(moving: movesToNewEdition)
        var session = PersistedSession(attempt)
        let rules: [String] = try assignment.apply(to: &session)
        let offer: [String] = attempt.editionOffer.map { ["\($0) Add --new-edition to move your work there."] } ?? []
        let position = try puzzle?.progress(in: assignment.scope) ?? before?.introduction(to: edition.lab.id) ?? []
        let notice: [String] = position + rules + attempt.notices + offer + notices(texts, identity, seed: seed)
        if let puzzle { player.openAnotherCase = puzzle.opener(after: attempt) }
        if player.isTyped, !player.isPlain { store.createHistoryFolder() }
        player.limitNotice = assignment.limitNotice(for:)
        let result = try player.play(
            session, player.display(call, allowsSolutions: session.limits.allowsSolutions), resumeCommand: call.text,
            notice: notice,
            history: store.history(of: learner))
        if let course = before?.progress.course, !player.isJSON, puzzle == nil {
            try Console.printClean(guide(course).conclusion(of: edition.lab.id))
        }
        return result
    }

    /// A tutorial has no points, so it is played as practice.
    private func play(_ tutorial: ConvertedTutorial, with player: SessionPlayer) throws -> PlayResult {
        let edition = try PlayableLab.edition(tutorial.texts)
        let identity = SessionIdentity(lab: edition.lab.id, learner: SessionIdentity.unnamed, practiceSeed: seed ?? 0)
        var practice = self
        practice.step = step ?? 1
        if !player.isJSON { try Console.printClean(tutorial.summary) }
        let call = RunCall(lab: tutorial.texts.path, step: practice.step)
        return try practice.playUnstored(edition, identity, player, call, limits: InputLimits())
    }

    /// Also finds a lab that was uploaded to the learner's class.
    private func texts(of lab: String, in library: LabSearchPath, for learner: String, _ store: DataStore) throws
        -> LogicTexts
    {
        let classes = ClassStore(store)
        guard library.folder(ofLab: lab) == nil, try classes.isPrivate(lab: lab) else {
            // A class trusts an edition with the path of a bundled lab, so a learner's file must not be stored with it.
            let (bundled, id): (LabsFolder, String) = (.bundled, LabPath.id(of: lab))
            let isLikeBundled: Bool = lab == bundled.path(id + ".md") && bundled.hasLab(id)
            let texts = try library.texts(of: isLikeBundled ? "./" + lab : lab)
            if let first = texts.labs.first, first != texts {
                throw PlainError.fileOfQuestions(lab, example: first.labID)
            }
            return texts
        }
        guard
            let classID = try classes.access(of: learner, to: lab, in: library, className: className).enrolment?.classID
        else {
            throw PlainError(
                "\(lab) was uploaded to a class, and is not assigned to \(learner). Choose a member of that class with "
                    + "--learner, or download its pack and pass the file with --labs.")
        }
        return try classes.library(library, withPacksOf: classID).texts(of: lab)
    }

    private func notices(_ texts: LogicTexts, _ identity: SessionIdentity, seed: UInt64?) -> [String] {
        var notices = texts.files.filter { $0.problem != nil }.map {
            "Cannot read \($0.path), so the copy that is stored with your progress is used."
        }
        if let warning = texts.parsedLab.lab?.newerReleaseWarning { notices.append(warning + ".") }
        if identity.practiceSeed != seed {
            notices.append("This seed belongs to a graded attempt, so practice uses different values.")
        }
        return notices
    }

    private func playUnstored(
        _ edition: LabEdition, _ identity: SessionIdentity, _ player: SessionPlayer, _ call: RunCall,
        limits: InputLimits
    ) throws -> PlayResult {
        var session = try ProgressLine.during("solving the earlier steps", isShown: player.showsProgress) {
            try UnstoredSession.opened(edition, identity, mode: mode, step: step)
        }
        session.limits = limits
        guard mode == .demo, !player.isTyped else {
            let notice = mode == .demo ? [Self.presenterNotice] : step.map(UnstoredSession.notice) ?? []
            return try player.play(
                session, player.display(call), resumeCommand: call.text, notice: notice)
        }
        let pause = player.facts.isOutputTerminal && !player.isJSON ? Self.demoPause : 0
        var demo = DemoLoop(
            session, display: player.display(call), pause: pause, showsProgress: player.showsProgress)
        return try demo.run()
    }

    /// The attempt that this command continues or starts.
    private func openedIdentity(_ requested: SessionIdentity, of lab: Lab, in scope: AttemptScope?, _ store: DataStore)
        throws
        -> SessionIdentity
    {
        if step != nil { return try UnstoredSession.practice(requested, isNamed: learner.name != nil, in: store) }
        if let attempt {
            let attempts = try store.attempts(like: store.separatedFromGradedWork(requested), mode: mode, scope: scope)
            let numbered = attempts.filter { $0.attempt.header.number == attempt }
            // After a merge, two attempts can have the same number. The former name selects the merged one.
            let name = LearnerName.key(learner.name ?? requested.learner)
            let named = numbered.last { LearnerName.key($0.attempt.header.learner) == name }
            let own = numbered.last { $0.attempt.header.learner == requested.learner }
            guard let chosen = named ?? own ?? numbered.last else {
                let numbers = listed(attempts.map { "\($0.attempt.header.number)" })
                throw PlainError("There is no attempt \(attempt) on \(requested.lab). Your attempts: \(numbers).")
            }
            try store.resume(chosen.attempt, in: scope)
        }
        return try store.identity(opening: requested, of: lab, mode: mode, again: startsAgain, scope: scope)
    }

    /// The lab that the command names, or the next one of the course.
    private func chosenLab(_ guide: CourseGuide?) throws -> String {
        if let lab { return lab }
        guard let guide else {
            throw PlainError(
                course.isEmpty
                    ? "Specify a lab, or a course with --course. Run shardlab list to see both."
                    : "Unknown course \"\(course)\". Specify a lab, or run shardlab list to see the courses.")
        }
        return try guide.next()
    }
}
