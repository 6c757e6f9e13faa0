import LabEngine
import LabFormat
import LabShell
import Progress
import Synchronization

/// Demonstrations, free sandboxes and copies are stored as scratch work, so that they outlive an eviction or a crash.
extension HostedAttempt {
    /// Makes a copy of the sandbox to try things on, or discards it.
    package func setTrial(_ isOn: Bool) async throws(HostingError) -> LiveAttempt {
        try await acquireLock()
        defer { slot.lock.release() }
        var live = try await current()
        live.trial = isOn ? Workspace(live.session) : nil
        if let error = await save(isOn ? start(from: live.session) : .remove, to: copyScratch) {
            throw .progress(error)
        }
        slot.set(live)
        return live
    }

    /// Stores the last input of the shown workspace.
    func saveScratch(_ live: LiveAttempt) async -> ProgressError? {
        guard let line = live.shown.session.journal.lines.last else { return nil }
        if let index = live.trialInputs { return await save(.append(line, index: index), to: copyScratch) }
        if line.n == 1, let error = await save(start(from: live.session, inputs: 0), to: ownScratch) { return error }
        return await save(.append(line, index: line.n), to: ownScratch)
    }

    /// Whether the store still has the scratch work that is in memory. It may have expired, or changed elsewhere.
    func isScratchCurrent(in live: LiveAttempt) throws(HostingError) -> Bool {
        if !key.isStored, try length(of: ownScratch) ?? 0 != live.session.journal.lines.count { return false }
        // A process that makes a copy of a stored attempt has left its name in the lock file.
        if key.isStored, live.trial == nil { return true }
        return try length(of: copyScratch) == live.trialInputs
    }

    /// A new session with the inputs that were stored for it.
    func restoredOwnWork(from session: Session) throws(HostingError) -> LiveAttempt {
        let restored = try restored(ownScratch, from: session)
        return LiveAttempt(restored?.session ?? session, exchanges: restored?.exchanges ?? [])
    }

    func restoredCopy(of session: Session) throws(HostingError) -> Workspace? {
        try restored(copyScratch, from: session)
    }

    func hasNoScratch() throws(HostingError) -> Bool {
        guard try length(of: ownScratch) == nil else { return false }
        return try length(of: copyScratch) == nil
    }

    func discardScratch() throws(HostingError) {
        for scratch in [copyScratch, ownScratch] where try length(of: scratch) != nil { try remove(scratch) }
    }

    private var ownScratch: Scratch { scratch("") }
    private var copyScratch: Scratch { scratch(" copy") }

    private func scratch(_ suffix: String) -> Scratch {
        let seed = key.practiceSeed.map { " \($0)" } ?? ""
        return Scratch(learner: key.learner, lab: key.lab, variant: key.mode.rawValue + seed + suffix)
    }

    private func start(from session: Session, inputs: Int? = nil) -> Scratch.Change {
        .start(origin: Self.origin(session, inputs: inputs), addsLearner: host.addsLearners)
    }

    private static func origin(_ session: Session, inputs: Int? = nil) -> String {
        "\(session.journal.header.seed) \(session.identity.attempt) \(inputs ?? session.journal.lines.count)"
    }

    private func save(_ change: Scratch.Change, to scratch: Scratch) async -> ProgressError? {
        guard case .library = host.source else { return nil }
        return await host.scratch.save((scratch, change))
    }

    /// Nil if nothing is stored. Inputs that no longer replay, for example in a changed lab, are discarded.
    private func restored(_ scratch: Scratch, from start: Session) throws(HostingError) -> Workspace? {
        guard try length(of: scratch) != nil else { return nil }
        let lines = try HostingError.wrapping { () throws(ProgressError) in
            try host.store.lines(of: scratch, origin: Self.origin(start))
        }
        if let workspace = lines.flatMap({ Workspace(start, replaying: $0) }) { return workspace }
        if !StopRequest.current.isMade { try remove(scratch) }
        return nil
    }

    private func length(of scratch: Scratch) throws(HostingError) -> Int? {
        try HostingError.wrapping { () throws(ProgressError) in try host.store.length(of: scratch) }
    }

    private func remove(_ scratch: Scratch) throws(HostingError) {
        _ = try HostingError.wrapping { () throws(ProgressError) in
            try host.store.apply([(scratch, .remove)], clock: PersistedSession.now())
        }
    }
}

extension LiveAttempt {
    /// The number of inputs on the copy; nil if there is no copy.
    fileprivate var trialInputs: Int? { trial.map { $0.session.journal.lines.count - session.journal.lines.count } }
}
