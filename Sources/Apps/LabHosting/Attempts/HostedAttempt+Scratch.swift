import LabEngine
import LabShell
import Storage

/// Demonstrations, free sandboxes and copies are stored as scratch work, so that any process can continue them.
extension HostedAttempt {
    /// Makes a copy of the sandbox to try things on, or discards it.
    ///
    /// If `version` does not show a copy but there is one, the form has arrived twice, and that copy is kept.
    package func setTrial(_ isOn: Bool, version: PageVersion? = nil) async throws(HostingError) -> LiveAttempt {
        try await acquireLock()
        defer { slot.lock.release() }
        var live = try await current()
        if isOn, live.session.isDeferred { throw .forbidden("You cannot try things on a copy in an exam.") }
        if isOn, live.trial != nil, version?.isOnCopy == false { return live }
        if live.trial != nil, let error = await save(.remove(token: live.stored.trialToken), to: key.scratch.copy) {
            throw .progress(error)
        }
        (live.trial, live.stored.trialToken) = isOn ? (Workspace(live.session), Token.random()) : (nil, nil)
        if let token = live.stored.trialToken {
            let start = Scratch.Change.start(token: token, origin: live.copyOrigin, addsLearner: host.addsLearners)
            switch await save(start, to: key.scratch.copy) {
            case nil: break
            case .changedElsewhere: return try await current()
            case let error?: throw .progress(error)
            }
        }
        slot.set(live)
        return live
    }

    /// Stores a demonstration that has gone back, in place of the stored one.
    func replaceScratch(with live: inout LiveAttempt) throws(HostingError) {
        guard case .library = host.source else { return }
        let token = Token.random()
        let changes: [Scratch.Change] =
            [.remove(token: nil), .start(token: token, origin: live.ownOrigin, addsLearner: host.addsLearners)]
            + live.session.journal.lines.map { .append($0, index: $0.n, token: token) }
        let all = [(key.scratch.copy, Scratch.Change.remove(token: nil))] + changes.map { (key.scratch, $0) }
        do throws(StoreError) {
            for case let error? in try host.store.apply(all, clock: WallTime.now()) { throw error }
        } catch {
            throw .progress(error)
        }
        live.stored.ownToken = token
    }

    /// Stores the last input of the shown workspace.
    func saveScratch(_ live: inout LiveAttempt) async -> StoreError? {
        guard let line = live.shown.session.journal.lines.last else { return nil }
        if let token = live.stored.trialToken {
            let index: Int = line.n - live.session.journal.lines.count
            return await save(.append(line, index: index, token: token), to: key.scratch.copy)
        }
        if let token = live.stored.ownToken {
            return await save(.append(line, index: line.n, token: token), to: key.scratch)
        }
        let token: String = Token.random()
        live.stored.ownToken = token
        return await save(
            .start(token: token, origin: live.ownOrigin, firstLine: line, addsLearner: host.addsLearners),
            to: key.scratch)
    }

    /// A demonstration or free sandbox with its missing inputs; nil if the stored work does not continue it.
    func continuedScratch(_ live: LiveAttempt, _ head: WorkHead) throws(HostingError) -> LiveAttempt? {
        guard let stored = head.own else { return live.stored.ownToken == nil ? live : nil }
        guard stored.origin == live.ownOrigin, live.stored.ownToken ?? stored.token == stored.token,
            let own = try continued(live.own, by: stored, of: key.scratch, skipping: 0)
        else { return nil }
        var next: LiveAttempt = live.continued(to: own)
        next.stored.ownToken = stored.token
        return next
    }

    /// A new session with the inputs that are stored for it.
    func restoredScratch(from session: Session, _ head: WorkHead) throws(HostingError) -> LiveAttempt {
        var start = LiveAttempt(session)
        start.stored.siblings = head.siblings
        if let live = try continuedScratch(start, head) { return live }
        try discard(head.own, of: key.scratch)
        return start
    }

    /// Continues the copy that is in memory if it is the stored one, and otherwise starts from the learner's sandbox.
    func updateCopy(of live: inout LiveAttempt, from head: WorkHead) throws(HostingError) {
        let (known, token, count) = (live.trial, live.stored.trialToken, live.session.journal.lines.count)
        (live.trial, live.stored.trialToken) = (nil, nil)
        guard let stored = head.copy, stored.origin == live.copyOrigin else { return }
        let starts: [Workspace?] = [stored.token == token ? known : nil, Workspace(live.session)]
        for case let start? in starts {
            guard let trial = try continued(start, by: stored, of: key.scratch.copy, skipping: count) else { continue }
            (live.trial, live.stored.trialToken) = (trial, stored.token)
            return
        }
        try discard(stored, of: key.scratch.copy)
    }

    func discardScratch() throws(HostingError) {
        let head: WorkHead = try head(of: nil)
        try discard(head.copy, of: key.scratch.copy)
        try discard(head.own, of: key.scratch)
    }

    /// - Parameter skipped: How many of the workspace's inputs came before the scratch work.
    private func continued(
        _ workspace: Workspace, by stored: WorkHead.ScratchWork, of scratch: Scratch, skipping skipped: Int
    ) throws(HostingError) -> Workspace? {
        let journal: Journal = workspace.session.journal
        if stored.end.matches(journal, skipping: skipped) { return workspace }
        let lines: [JournalLine]?
        do {
            lines = try host.store.lines(
                of: scratch, token: stored.token, after: journal.lines.count - skipped, known: journal.lines.last)
        } catch {
            throw .progress(error)
        }
        return lines.flatMap { try? replay($0, on: workspace) }
    }

    private func save(_ change: Scratch.Change, to scratch: Scratch) async -> StoreError? {
        guard case .library = host.source else { return nil }
        return await host.scratch.save((scratch, change))
    }

    /// Inputs that no longer replay, for example in a changed lab, are also discarded this way.
    private func discard(_ stored: WorkHead.ScratchWork?, of scratch: Scratch) throws(HostingError) {
        guard let stored, !StopRequest.current.isRequested else { return }
        do {
            _ = try host.store.apply([(scratch, .remove(token: stored.token))], clock: WallTime.now())
        } catch {
            throw .progress(error)
        }
    }
}

extension LiveAttempt {
    /// Whether the cached sandbox copy matches the stored one. A stored copy of an earlier state is ignored.
    func hasSameCopy(as head: WorkHead) -> Bool {
        guard let stored = head.copy, stored.origin == copyOrigin else { return trial == nil }
        guard let trial, stored.token == self.stored.trialToken else { return false }
        return stored.end.matches(trial.session.journal, skipping: session.journal.lines.count)
    }

    fileprivate var ownOrigin: String { origin(inputs: 0) }
    fileprivate var copyOrigin: String { origin(inputs: session.journal.lines.count) }

    private func origin(inputs: Int) -> String {
        "\(session.journal.header.seed) \(session.identity.attempt) \(inputs)"
    }
}
