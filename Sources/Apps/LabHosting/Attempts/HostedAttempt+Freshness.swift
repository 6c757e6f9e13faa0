import LabEngine
import LabShell
import Storage
import Synchronization

/// Any other server, or a terminal, may have changed the attempt. So each request compares it with the store.
extension HostedAttempt {
    struct Comparison: Sendable {
        /// Nil in a preview, which stores nothing.
        var head: WorkHead?
        /// The cached attempt; nil if there is none, or its lab has changed.
        var live: LiveAttempt?
        var isCurrent = false

        /// The text of an input that another server is running.
        func running(after live: LiveAttempt) -> String? {
            head?.running.flatMap { $0.isUnhandled(in: live) ? $0.text : nil }
        }
    }

    /// The attempt as it is stored. If it is in memory, this does not wait for inputs.
    /// The caller holds the slot's lock.
    func current(_ opening: Opening = .current) async throws(HostingError) -> LiveAttempt {
        try await current(opening, after: try await compareWithStore())
    }

    func current(_ opening: Opening = .current, after comparison: Comparison) async throws(HostingError) -> LiveAttempt
    {
        if comparison.isCurrent, let live = comparison.live { return live }
        return try await compute(.repeatable) { () throws(HostingError) -> LiveAttempt in
            guard let live = comparison.live, let head = comparison.head, let next = try caughtUp(live, with: head)
            else { return try open(opening) }
            // An interrupted replay has wrong results.
            guard !StopRequest.current.isRequested else { throw .stopped }
            slot.set(next)
            return next
        }
    }

    /// Compares the cached attempt with the store, in one query.
    ///
    /// - Throws: an error if the course does not allow the attempt, or a terminal has it open.
    func compareWithStore() async throws(HostingError) -> Comparison {
        try await host.pages.run(for: key.learner) { () throws(HostingError) -> Comparison in
            guard case .library = host.source else { return Comparison() }
            let (live, saved) = try cached()
            let head: WorkHead = try head(of: saved)
            return Comparison(head: head, live: live, isCurrent: live.map { matches($0, head) } ?? false)
        }
    }

    func head(of saved: SavedAttempt?) throws(HostingError) -> WorkHead {
        do { return try host.store.head(of: key.scratch, attempt: saved, scope: key.scope) } catch {
            throw .progress(error)
        }
    }

    private func matches(_ live: LiveAttempt, _ head: WorkHead) -> Bool {
        guard live.hasSameCopy(as: head) else { return false }
        if key.isStored {
            return head.end?.matches(live.session.journal) == true && head.siblings == live.stored.siblings
        }
        return hasSameSeed(live, head) && head.own?.token == live.stored.ownToken
            && head.own?.end.matches(live.session.journal) != false
    }

    /// The values of a demonstration depend on which graded attempt is the current one.
    private func hasSameSeed(_ live: LiveAttempt, _ head: WorkHead) -> Bool {
        live.stored.siblings.first(where: \.isSelected)?.id == head.siblings.first(where: \.isSelected)?.id
    }

    /// Replays only the missing inputs. Nil if the stored work does not continue what is in memory.
    private func caughtUp(_ live: LiveAttempt, with head: WorkHead) throws(HostingError) -> LiveAttempt? {
        guard key.isStored || hasSameSeed(live, head) else { return nil }
        guard var next = key.isStored ? try continuedJournal(live, head) : try continuedScratch(live, head) else {
            return nil
        }
        try updateCopy(of: &next, from: head)
        return next
    }

    private func continuedJournal(_ live: LiveAttempt, _ head: WorkHead) throws(HostingError) -> LiveAttempt? {
        guard let end = head.end, let saved = slot.state.withLock({ $0.saved }) else { return nil }
        var next: LiveAttempt = live
        if !end.matches(live.session.journal) {
            let lines: [JournalLine]?
            do {
                lines = try host.store.lines(of: saved, after: live.session.journal.lines.last)
            } catch {
                throw .progress(error)
            }
            guard let lines, !lines.contains(where: \.switchesBehaviour), let own = try? replay(lines, on: live.own)
            else { return nil }
            next = live.continued(to: own)
        }
        if head.siblings != live.stored.siblings { try updateOtherAttempts(of: &next, saved: saved, from: head) }
        return next
    }

    func replay(_ lines: [JournalLine], on workspace: Workspace) throws(ReplayError) -> Workspace {
        host.replayCount.add(lines.count, ordering: .relaxed)
        return try workspace.replaying(lines)
    }
}
