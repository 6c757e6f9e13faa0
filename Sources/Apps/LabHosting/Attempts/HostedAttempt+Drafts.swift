package import LabEngine
package import Storage
import Synchronization

extension HostedAttempt {
    /// The drafts of a stored attempt, oldest first. This blocks.
    package func drafts(of live: LiveAttempt) throws(HostingError) -> [Draft] {
        guard let id = live.savedID, live.session.hasWrittenQuestions else { return [] }
        do { return try host.store.drafts(ofAttempt: id) } catch { throw .progress(error) }
    }

    /// Replaces the text with the digest `base`, and commits it.
    package func write(_ text: String, for question: QuestionID, base: String, in live: LiveAttempt)
        async throws(HostingError) -> LiveAttempt
    {
        guard let saved = slot.state.withLock({ $0.saved }), saved.id == live.savedID else { throw .stale(live) }
        try await host.save(
            DraftSave(text, for: question, in: saved, base: base, limits: key.limits, clock: WallTime.now()))
        return try await commitDrafts()
    }

    /// Adds the drafts to the journal. On a copy of the sandbox they stay drafts, because an input would discard it.
    package func commitDrafts() async throws(HostingError) -> LiveAttempt {
        let shown: LiveAttempt = try await view().live
        guard shown.trial == nil, try await !acceptedDrafts(of: shown).isEmpty else { return shown }
        try await acquireLock()
        defer { slot.lock.release() }
        for _ in 0..<Self.maxConflicts {
            let live: LiveAttempt = try await current()
            guard live.trial == nil else { return live }
            let pending = PendingInput(text: "", version: live.pageVersion)
            if let next = try await commitDrafts(after: live, during: pending) { return next }
        }
        throw .stale(try await current())
    }

    /// The caller holds the slot's lock. Nil if the stored work has changed meanwhile.
    func commitDrafts(after live: LiveAttempt, during pending: PendingInput) async throws(HostingError) -> LiveAttempt?
    {
        var live: LiveAttempt = live
        for draft in try await acceptedDrafts(of: live) where live.session.accepts(draft) {
            guard let next = try await runAndSave(TypedInput(draft), of: pending, after: live) else { return nil }
            live = next
        }
        return live
    }

    /// The texts of an exam's editors that have not run. This blocks.
    package func codeDrafts(of live: LiveAttempt) throws(HostingError) -> [CodeDraft] {
        guard let id = live.savedID, live.session.isDeferred, !live.session.step.exercises.isEmpty else { return [] }
        do {
            return try host.store.codeDrafts(ofAttempt: id).filter { $0.isUnrun(in: live.session) }
        } catch {
            throw .progress(error)
        }
    }

    /// Check and Next judge what the editors show, unless that has an error. Nil if the stored work has changed.
    func runCodeDrafts(before input: Input, after live: LiveAttempt, during pending: PendingInput)
        async throws(HostingError) -> LiveAttempt?
    {
        guard live.session.isDeferred, input == .check || input == .next else { return live }
        let drafts = try await host.pages.run(for: key.learner) { () throws(HostingError) -> [CodeDraft] in
            try codeDrafts(of: live)
        }
        var next = live
        for draft in drafts {
            let session = next.session
            guard try await compute(.input(pending), { session.runsWithoutError(draft.input) }) else { continue }
            guard let ran = try await runAndSave(TypedInput(draft.input), of: pending, after: next) else { return nil }
            next = ran
        }
        return next
    }

    private func acceptedDrafts(of live: LiveAttempt) async throws(HostingError) -> [Draft] {
        guard live.session.hasWrittenQuestions else { return [] }
        return try await host.pages.run(for: key.learner) { () throws(HostingError) -> [Draft] in
            try drafts(of: live).filter(live.session.accepts)
        }
    }
}
