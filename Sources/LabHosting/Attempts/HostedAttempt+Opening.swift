import Classroom
import LabEngine
import LabFormat
import LabShell
import Progress
import Synchronization

extension HostedAttempt {
    enum Opening: Equatable {
        /// From memory, unless another process has used the attempt.
        case current
        /// Also agrees to replay work that an earlier behaviour of the engine recorded.
        case replaying
        case reloading
        case startingOver
        case resuming(Int64)

        var isSwitch: Bool {
            switch self {
            case .startingOver, .resuming: true
            case .current, .replaying, .reloading: false
            }
        }
    }

    /// The attempt as it is stored. This blocks, and the caller holds the slot's lock.
    func open(_ opening: Opening = .current) throws(HostingError) -> LiveAttempt {
        if let live = try cached(), opening == .current || opening == .replaying { return live }
        let (live, saved) = try load(opening)
        // An interrupted replay has wrong results.
        guard !StopRequest.current.isMade else { throw .stopped }
        slot.state.withLock { $0.saved = saved }
        slot.set(live)
        return live
    }

    /// The attempt in memory; nil if there is none, or another process has used it since.
    ///
    /// - Throws: an error if the course does not allow the attempt.
    func cached() throws(HostingError) -> LiveAttempt? {
        guard case .library(let server) = host.source else { return nil }
        let labs = try server.including(key.packs)
        let (live, saved, admittedCourse, packs) = slot.state.withLock { state in
            state.lastUse = .now
            return (state.live, state.saved, state.admittedCourse, state.packs)
        }
        // A finished prerequisite stays finished, so a course's rules are checked only until they admit the learner.
        if !key.course.isEmpty, key.course != admittedCourse {
            try labs.checkCourseRules(for: key)
            slot.state.withLock { $0.admittedCourse = key.course }
        }
        guard let live, saved.map(host.store.isUntouched) != false else { return nil }
        if packs != key.packs, try hasChanged(in: labs) { return nil }
        return try isScratchCurrent(in: live) ? live : nil
    }

    /// Whether an upload has replaced the lab.
    ///
    /// - Throws: an error if the learner no longer has it.
    private func hasChanged(in labs: LabProvider) throws(HostingError) -> Bool {
        let texts: LogicTexts? = StartingPoint.hosted(as: key.lab) == nil ? try labs.lab(key.lab).texts : nil
        return slot.state.withLock { state in
            if state.texts == texts { state.packs = key.packs }
            return state.texts != texts
        }
    }

    /// Whether the store shows that a page with this version has started over or resumed the attempt already.
    func hasSwitched(_ opening: Opening, from version: PageVersion?) -> Result<Bool, HostingError> {
        Result { () throws(HostingError) -> Bool in
            guard key.isStored else { return opening == .startingOver ? try hasNoScratch() : false }
            guard let current = try attempts(like: identity()).first(where: \.isCurrent) else { return false }
            if case .resuming(let id) = opening { return current.attempt.id == id }
            return current.inputs == 0 && current.attempt.header.number > version?.attempt ?? 1
        }
    }

    private func load(_ opening: Opening) throws(HostingError) -> (LiveAttempt, SavedAttempt?) {
        if case .resuming(let id) = opening { try makeCurrent(id) }
        switch host.source {
        case .preview(let practice):
            guard key.start != nil else { throw .notFound("This preview shows only one lab.") }
            return (try practice(key, opening == .startingOver ? nil : slot.state.withLock { $0.live }), nil)
        case .library(let labs):
            guard key.start == nil else { throw .notFound("Only shardlab preview can start a lab at a later step.") }
            if opening.isSwitch { try discardScratch() }
            var (live, saved) = try load(opening, from: labs.including(key.packs))
            live.trial = try restoredCopy(of: live.session)
            return (live, saved)
        }
    }

    private func load(_ opening: Opening, from labs: LabProvider) throws(HostingError) -> (LiveAttempt, SavedAttempt?) {
        if let point = StartingPoint.hosted(as: key.lab) {
            // A replay takes the seed of practice from the journal. Any other seed would depend on a lab's id.
            return (try openUnstored(point.edition(), key.identity.unrelatedPractice), nil)
        }
        let lab = try labs.lab(key.lab)
        let identity = try identity(isStartingOver: opening == .startingOver && key.isStored)
        let opened: (LiveAttempt, SavedAttempt?)
        if key.isStored {
            opened = try openStored(lab, identity, replaying: opening == .replaying)
        } else {
            opened = (try openUnstored(lab.edition, identity), nil)
        }
        slot.state.withLock { ($0.packs, $0.texts) = (key.packs, lab.texts) }
        return opened
    }

    private func makeCurrent(_ id: Int64) throws(HostingError) {
        guard key.isStored, let earlier = try attempts(like: identity()).first(where: { $0.attempt.id == id }) else {
            throw .notFound("You have no such attempt at this lab.")
        }
        try HostingError.wrapping { () throws(ProgressError) in try host.store.resume(earlier.attempt) }
    }

    /// Its course and practice seed may differ from the key's.
    private func identity(isStartingOver: Bool = false) throws(HostingError) -> SessionIdentity {
        try HostingError.wrapping { () throws(ProgressError) in
            try host.store.identity(opening: key.identity, mode: key.mode, again: isStartingOver)
        }
    }

    private func attempts(like identity: SessionIdentity) throws(HostingError) -> [AttemptSummary] {
        try HostingError.wrapping { () throws(ProgressError) in
            try host.store.attempts(like: identity, mode: key.mode)
        }
    }

    private func openStored(
        _ lab: ParsedLab, _ identity: SessionIdentity, replaying: Bool
    ) throws(HostingError) -> (LiveAttempt, SavedAttempt) {
        var exchanges: [Exchange] = []
        let attempt: Attempt
        do throws(AttemptError) {
            attempt = try Attempt(
                lab.edition, texts: lab.texts, identity: identity, mode: key.mode, store: host.store,
                clock: PersistedSession.now(), replaying: replaying, addsLearner: host.addsLearners
            ) { session, event in exchanges.record(event, in: session) }
        } catch {
            throw HostingError(error)
        }
        var live = LiveAttempt(attempt.session, exchanges: exchanges)
        live.notices = attempt.notices
        live.otherAttempts = try attempts(like: identity).enumerated().map { index, summary in
            OtherAttempt(
                id: summary.attempt.id, number: index + 1, passedSteps: summary.status.passedSteps,
                points: summary.status.points)
        }.filter { $0.id != attempt.saved.id }
        return (live, attempt.saved)
    }

    private func openUnstored(_ edition: LabEdition, _ identity: SessionIdentity) throws(HostingError) -> LiveAttempt {
        let session: Session
        do throws(SessionError) {
            session = try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: key.mode)
        } catch {
            throw .attempt(.session(error))
        }
        return try restoredOwnWork(from: session)
    }
}
