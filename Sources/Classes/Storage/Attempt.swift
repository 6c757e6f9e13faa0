package import LabEngine
package import LabFormat
import LabShell

/// A learner's open attempt: its session, and the store that saves its next lines.
package final class Attempt: Sendable {
    package enum Opener: Sendable {
        /// Locks the attempt for this run.
        case terminal
        /// Takes no lock, and replays up to this many of the last lines itself.
        case server(replayingLast: Int)
    }

    /// The session as it was when the attempt was opened, without `remainingLines`.
    package let session: Session
    /// The lines that a server has to replay itself.
    package let remainingLines: [JournalLine]
    package let saved: SavedAttempt
    /// Nil if the lab has not changed since the attempt was last open.
    package let change: LabChange?
    /// Whether this is the first time that it is opened since an earlier release recorded it.
    let isUpgraded: Bool
    /// Nil unless the attempt stays in an earlier edition, and the learner may move it.
    package let editionOffer: EditionOffer?
    /// Whether it stays in an earlier edition until an instructor regrades it.
    let needsRegrade: Bool
    private let store: DataStore
    private let lock: (any StoreLock)?

    /// Replays the learner's attempt, or begins one; `clock` is the wall time in seconds since 1970.
    ///
    /// If the lab has changed, the attempt continues with the present edition where its results and maximum are the same,
    /// and otherwise with the edition that was stored. `watch` sees the inputs that are replayed. Without
    /// `addsLearner`, the learner must already be stored.
    package init(
        _ edition: LabEdition, texts: LogicTexts, identity: SessionIdentity, mode: Mode, store: DataStore,
        clock: Int64, addsLearner: Bool = true, opener: Opener = .terminal,
        scope: AttemptScope? = nil,
        watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) throws(AttemptError) {
        let header = JournalHeader(
            edition.lab, enhancements: edition.enhancements, identity: identity, mode: mode)
        self.store = store
        let known = try Self.stored { () throws(StoreError) in try store.attempt(like: header) }
        if known == nil, !addsLearner, case .server = opener, !edition.lab.isPuzzle || header.practice {
            try Self.stored { () throws(StoreError) in try store.read { try Quota.checkNewAttempt(header, $0) } }
        }
        // The session comes first, so that a lab that cannot begin leaves no attempt behind.
        let begun = known == nil ? try Self.begun(edition, identity, mode) : nil
        let (held, lock) = try Self.stored { () throws(StoreError) -> (SavedAttempt, (any StoreLock)?) in
            guard case .server = opener else {
                return try store.lockedAttempt(
                    header, texts: texts, clock: clock, addsLearner: addsLearner, scope: scope)
            }
            guard let known else {
                return (
                    try store.begin(header, texts: texts, clock: clock, addsLearner: addsLearner, scope: scope), nil
                )
            }
            if let conflict = try store.read({ try store.lockConflict(on: known, $0) }) { throw conflict }
            return (known, nil)
        }
        self.lock = lock
        let lines = try Self.stored { () throws(StoreError) in try store.lines(of: held) }
        if let begun, lines.isEmpty, held.header == header {
            self.session = begun
            remainingLines = []
            saved = held
            change = nil
            isUpgraded = false
            (editionOffer, needsRegrade) = (nil, false)
            return
        }
        do { try Replay.refuseNewer(held.header, lines) } catch { throw .replay(error) }
        isUpgraded = Journal.needsUpgrade(held.header, lines)
        let old =
            held.header.logic == header.logic
            ? nil
            : try Self.stored { () throws(StoreError) in
                try store.texts(logic: held.header.logic)?.edition
            }
        let hasDrafts: Bool = try Self.stored { () throws(StoreError) in try !store.drafts(ofAttempt: held.id).isEmpty }
        let change = LabChange(from: held.header, to: edition, header, lines, hasDrafts: hasDrafts, played: old)
        self.change = change
        guard change != .keptOld || old != nil else { throw .logicLost(lab: held.header.lab) }
        let played = change == .keptOld ? old ?? edition : edition
        saved =
            change == .adopted || change == .rehashed
            ? try Self.stored { () throws(StoreError) in try store.adopt(header, texts: texts, for: held) } : held
        remainingLines = isUpgraded ? [] : opener.ownLines(of: lines)
        let first: [JournalLine] = lines.dropLast(remainingLines.count)
        var session: Session
        do {
            session = try Replay.resumed(played, header: saved.header, lines: first, clock: clock, watch: watch)
        } catch {
            throw .replay(error)
        }
        if isUpgraded, let line = session.journal.lines.last {
            try Self.stored { [saved] () throws(StoreError) in
                try store.append(line, after: lines.last, to: saved)
            }
        }
        if case .terminal = opener, hasDrafts {
            try Self.stored { [saved] () throws(StoreError) in
                try store.commitDrafts(of: saved, to: &session, holdsLock: true)
            }
        }
        self.session = session
        needsRegrade =
            change == .keptOld ? try Self.stored { () throws(StoreError) in try store.countsInClass(held) } : false
        let canMove: Bool = change == .keptOld && !needsRegrade
        editionOffer =
            canMove
            ? EditionOffer(
                saved, session.journal.lines + remainingLines, from: played.lab, to: edition.lab, texts: texts,
                present: header) : nil
    }

    /// The line is on disk when this returns.
    func save(_ line: PendingLine) throws(StoreError) {
        if let error = try store.append([line])[0] { throw error }
    }

    private static func begun(
        _ edition: LabEdition, _ identity: SessionIdentity, _ mode: Mode
    ) throws(AttemptError) -> Session {
        do {
            return try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: mode)
        } catch {
            throw .session(error)
        }
    }

    private static func stored<T>(_ body: () throws(StoreError) -> T) throws(AttemptError) -> T {
        // An interrupted replay has wrong results, which must not be stored.
        guard !StopRequest.current.isRequested else { throw .interrupted }
        do {
            return try body()
        } catch {
            throw .progress(error)
        }
    }
}

extension Attempt.Opener {
    /// The last lines, which the server replays itself. Never includes a line recorded under an earlier behaviour.
    fileprivate func ownLines(of lines: [JournalLine]) -> [JournalLine] {
        guard case .server(let count) = self else { return [] }
        return lines.suffix(count).reversed().prefix { !$0.switchesBehaviour }.reversed()
    }
}

extension JournalLine {
    /// Whether the line marks a change of engine behaviour. Such a line can only be replayed from the journal's start.
    package var switchesBehaviour: Bool { if case .replay = input { true } else { false } }
}

/// Why an attempt cannot be opened.
package enum AttemptError: Error, Sendable, Hashable, CustomStringConvertible {
    case progress(StoreError)
    case session(SessionError)
    case replay(ReplayError)
    case logicLost(lab: String)
    /// A `StopRequest` ended the replay.
    case interrupted

    package var description: String {
        switch self {
        case .progress(let error): error.description
        case .session(let error): error.description
        case .replay(.differs(let line, let what)):
            "Cannot replay your saved work: line \(line), \(what). Unless the stored work was edited, this is a bug in shardlab. Please report it with the output of shardlab learners export."
        case .replay(let error):
            "Cannot replay your saved work. \(error)"
        case .interrupted: "Interrupted. Nothing was changed."
        case .logicLost(let lab):
            "The edition of \(lab) that you started with is missing from the store. Restore a backup, or start over with another --data-dir or --store."
        }
    }

    /// Whether the engine does not reproduce its own recording, which is a bug.
    package var isInternalError: Bool {
        if case .replay(.differs) = self { true } else { false }
    }
}
