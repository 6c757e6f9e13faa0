import Classroom
import LabEngine
import LabFormat
import LabShell
import Storage
import Synchronization

extension HostedAttempt {
    enum Opening: Equatable {
        case current
        /// With the identity of the new attempt, if it is stored.
        case startingOver(SessionIdentity?)
        case resuming(Int64)
        /// Moves the attempt to the new edition of its lab, if that is still offered.
        case movingToNewEdition

        var isSwitch: Bool {
            switch self {
            case .startingOver, .resuming: true
            case .current, .movingToNewEdition: false
            }
        }
    }

    /// Replays the attempt from its start. This blocks, and the caller holds the slot's lock.
    func open(_ opening: Opening) throws(HostingError) -> LiveAttempt {
        let loaded: (live: LiveAttempt, saved: SavedAttempt?)
        do throws(HostingError) {
            loaded = try load(opening)
        } catch {
            // Another server has just migrated the attempt to the current engine behaviour.
            guard case .progress(.changedElsewhere) = error, !opening.isSwitch else { throw error }
            loaded = try load(opening)
        }
        // An interrupted replay has wrong results.
        guard !StopRequest.current.isRequested else { throw .stopped }
        slot.set(loaded.live, saved: loaded.saved)
        return loaded.live
    }

    /// The attempt in memory; nil if there is none, or its lab has changed.
    ///
    /// - Throws: an error if the course does not allow the attempt.
    func cached() throws(HostingError) -> (live: LiveAttempt?, saved: SavedAttempt?) {
        guard case .library(let server) = host.source else { return (nil, nil) }
        let labs = try server.including(key.packs)
        let (live, saved, admittedCourse, packs, limit) = slot.state.withLock { state in
            state.lastUse = .now
            return (state.live, state.saved, state.admittedCourse, state.packs, state.limit)
        }
        // A finished prerequisite stays finished, so a course's rules are checked only until they admit the learner.
        if !key.course.isEmpty, key.course != admittedCourse {
            try labs.checkCourseRules(for: key)
            slot.state.withLock { $0.admittedCourse = key.course }
        }
        guard let live else { return (nil, nil) }
        if packs != key.packs, try hasChanged(in: labs) { return (nil, nil) }
        if wasSaved(in: labs) { return (nil, nil) }
        // Under another limit, an untouched attempt may no longer be the current one.
        if limit != key.scope?.limit, live.session.journal.lines.allSatisfy(\.switchesBehaviour) { return (nil, nil) }
        return (live, saved)
    }

    /// Whether the lab's files have changed. An attempt whose lab was deleted continues.
    private func wasSaved(in labs: LabProvider) -> Bool {
        guard slot.state.withLock({ ContinuousClock.now - $0.labCheckTime > LabProvider.rescanInterval }) else {
            return false
        }
        if (try? hasChanged(in: labs)) ?? false { return true }
        slot.state.withLock { $0.labCheckTime = .now }
        return false
    }

    /// Whether an upload or a saved file has replaced the lab.
    ///
    /// - Throws: an error if the learner no longer has it.
    private func hasChanged(in labs: LabProvider) throws(HostingError) -> Bool {
        let texts: LogicTexts? = StartingPoint.hosted(as: key.lab) == nil ? try labs.lab(key.lab).texts : nil
        return slot.state.withLock { state in
            if state.texts == texts { state.packs = key.packs }
            return state.texts != texts
        }
    }

    private func load(_ opening: Opening) throws(HostingError) -> (LiveAttempt, SavedAttempt?) {
        if case .resuming(let id) = opening { try makeCurrent(id) }
        switch host.source {
        case .preview(let practice):
            guard key.start != nil else { throw .notFound("This preview shows only one lab.") }
            return (try practice(key, opening.isSwitch ? nil : slot.state.withLock { $0.live }), nil)
        case .library(let labs):
            guard key.start == nil else { throw .notFound("Only shardlab preview can start a lab at a later step.") }
            if opening.isSwitch { try discardScratch() }
            return try load(opening, from: labs.including(key.packs))
        }
    }

    private func load(_ opening: Opening, from labs: LabProvider) throws(HostingError) -> (LiveAttempt, SavedAttempt?) {
        if let point = StartingPoint.hosted(as: key.lab) {
            let edition = if let sample = point.sample { try sample.edition(on: host) } else { try point.edition() }
            // A replay reads a practice seed from the journal. Any other seed would depend on a lab's id.
            return (try openUnstored(edition, key.identity.unrelatedPractice, head(of: nil)), nil)
        }
        let lab = try labs.lab(key.lab)
        let opened: (LiveAttempt, SavedAttempt?)
        if case .startingOver(let identity?) = opening {
            opened = try openStored(lab, identity, .current)
        } else if key.isStored {
            opened = try openStored(lab, identity(of: lab.edition.lab), opening)
        } else {
            // If the graded attempt changes in between, the next request notices that.
            let head: WorkHead = try head(of: nil)
            opened = (try openUnstored(lab.edition, identity(of: lab.edition.lab), head), nil)
        }
        // Only a class server vouches for its labs. If this write fails, `EditionAudit` makes up for it.
        if !host.addsLearners, let header = opened.1?.header, header.logic == lab.edition.logic {
            try? labs.markOffered(logic: header.logic, of: key.lab)
        }
        slot.state.withLock { state in
            state.packs = key.packs
            state.texts = lab.texts
            state.limit = key.scope?.limit
        }
        return opened
    }

    private func makeCurrent(_ id: Int64) throws(HostingError) {
        guard key.isStored, let earlier = try attempts(like: identity()).first(where: { $0.attempt.id == id }) else {
            throw .notFound("You have no such attempt at this lab.")
        }
        do { try host.store.resume(earlier.attempt, in: key.scope) } catch { throw .progress(error) }
    }

    /// The identity of the attempt to open. Its course and practice seed may differ from the key's.
    func identity(of lab: Lab? = nil, isStartingOver: Bool = false) throws(HostingError) -> SessionIdentity {
        do {
            return try host.store.identity(
                opening: key.identity, of: lab, mode: key.mode, again: isStartingOver, scope: key.scope)
        } catch {
            throw .progress(error)
        }
    }

    func attempts(like identity: SessionIdentity) throws(HostingError) -> [AttemptSummary] {
        do {
            return try host.store.attempts(like: identity, mode: key.mode, scope: key.scope)
        } catch {
            throw .progress(error)
        }
    }

    private func openStored(
        _ lab: ParsedLab, _ identity: SessionIdentity, _ opening: Opening
    ) throws(HostingError) -> (LiveAttempt, SavedAttempt) {
        var exchanges: [Exchange] = []
        let attempt: Attempt
        do throws(AttemptError) {
            attempt = try Attempt(
                lab.edition, texts: lab.texts, identity: identity, mode: key.mode, store: host.store,
                clock: WallTime.now(), addsLearner: host.addsLearners,
                opener: .server(replayingLast: [Exchange].maxCount), scope: key.scope
            ) { session, event in exchanges.record(event, in: session) }
        } catch {
            throw HostingError(error)
        }
        if opening == .movingToNewEdition, let offer = attempt.editionOffer, !StopRequest.current.isRequested {
            do { try offer.accept(in: host.store) } catch { throw .progress(error) }
            return try openStored(lab, identity, .current)
        }
        host.replayCount.add(attempt.session.journal.lines.count, ordering: .relaxed)
        var live: LiveAttempt
        do throws(ReplayError) {
            live = LiveAttempt(try replay(attempt.remainingLines, on: Workspace(attempt.session, exchanges: exchanges)))
        } catch {
            throw .attempt(.replay(error))
        }
        (live.notices, live.editionOffer) = (attempt.notices, attempt.editionOffer?.description)
        live.stored.id = attempt.saved.id
        let head: WorkHead = try head(of: attempt.saved)
        try updateOtherAttempts(of: &live, saved: attempt.saved, from: head)
        try updateCopy(of: &live, from: head)
        return (live, attempt.saved)
    }

    func updateOtherAttempts(of live: inout LiveAttempt, saved: SavedAttempt, from head: WorkHead) throws(HostingError)
    {
        var identity: SessionIdentity = live.session.identity
        identity.owner = key.learner
        let all: [AttemptSummary] = head.siblings.isEmpty ? [] : try attempts(like: identity)
        live.stored.siblings = head.siblings
        live.otherAttempts = all.enumerated().map { index, summary in
            OtherAttempt(
                id: summary.attempt.id, number: index + 1, passedSteps: summary.status.passedSteps,
                points: summary.status.points)
        }.filter { $0.id != saved.id }
        guard live.session.plan.lab.isPuzzle, saved.header.isGraded else { return }
        live.stored.earlierSkill = Skill(live.session.plan.lab, attempts: all.filter { $0.attempt.id != saved.id })
    }

    private func openUnstored(
        _ edition: LabEdition, _ identity: SessionIdentity, _ head: WorkHead
    ) throws(HostingError) -> LiveAttempt {
        let session: Session
        do throws(SessionError) {
            session = try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: key.mode)
        } catch {
            throw .attempt(.session(error))
        }
        var live: LiveAttempt = try restoredScratch(from: session, head)
        try updateCopy(of: &live, from: head)
        return live
    }
}
