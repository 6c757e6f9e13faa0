package import LabEngine
package import LabFormat
import SQLDatabase

/// A learner has one current attempt for each lab, mode and assignment, whether the lab is opened in a course or not.
extension DataStore {
    /// The identity of the attempt that opening a lab continues, or with `again` of the one that it begins.
    ///
    /// An existing attempt keeps its course, recorded name and salt, and so its seed. New attempts get those of
    /// `requested`.
    /// Practice and graded work never share a seed. A demonstration gets the identity of the graded attempt, whose values
    /// it avoids.
    ///
    /// - Parameter lab: If it is a puzzle, the first attempt gets its first case, except in an exam.
    package func identity(
        opening requested: SessionIdentity, of lab: Lab? = nil, mode: Mode, again: Bool = false,
        scope: AttemptScope? = nil
    ) throws(StoreError) -> SessionIdentity {
        var identity = try separatedFromGradedWork(requested)
        let all = try attempts(like: identity, mode: mode == .demo ? .lab : mode)
        let numbers = all.map(\.attempt.header.number) + (try mergedNumbers(like: identity))
        identity.attempt = (numbers.max() ?? 0) + 1
        let own = try openable(among: attempts(among: all, in: scope), in: scope)
        guard let current = own.current(preferring: requested.course)?.attempt.header else {
            let first = try starting(identity, of: lab, after: all.last, in: scope)
            guard let lab, lab.isPuzzle, !first.isPractice, scope?.origin != .exam else { return first }
            return try drawing(lab.cases.first?.id, of: lab, first)
        }
        if !again {
            (identity.attempt, identity.salt) = (current.number, current.salt)
            if current.learner != identity.learner {
                (identity.learner, identity.owner) = (current.learner, identity.learner)
            }
        }
        if !again || requested.course.isEmpty { identity.course = current.course }
        return again ? try starting(identity, of: lab, after: all.last, in: scope) : identity
    }

    /// The identity of a new attempt. An exam avoids the cases that the learner has opened.
    ///
    /// - Parameter lab: Nil for the edition of `last`.
    private func starting(_ new: SessionIdentity, of lab: Lab?, after last: AttemptSummary?, in scope: AttemptScope?)
        throws(StoreError) -> SessionIdentity
    {
        var identity = try separatedFromPractice(new)
        guard scope?.origin == .exam, !identity.isPractice else { return identity }
        identity.scoring = scope?.scoring
        var played = lab
        if played == nil, let header = last?.attempt.header, header.labCase != nil {
            played = try texts(logic: header.logic, withFiles: false)?.edition?.lab
        }
        guard let played else { return identity }
        return try drawingUnseenCase(of: played, identity)
    }

    /// The learner's attempts on a lab in a mode, in any course, oldest first. Each practice seed has its own attempts.
    package func attempts(like identity: SessionIdentity, mode: Mode, scope: AttemptScope? = nil) throws(StoreError)
        -> [AttemptSummary]
    {
        let owner = identity.owner ?? identity.learner
        let series = AttemptSeries(
            owner: owner, lab: identity.lab, mode: mode.rawValue, practiceSeed: identity.practiceSeed)
        let all: [AttemptSummary] = try summaries(learner: owner, lab: identity.lab)
            .filter { $0.attempt.series == series }.sorted { $0.attempt.id < $1.attempt.id }
        return try attempts(among: all, in: scope)
    }

    /// The part of a series that is in an assignment, which has its own current attempt.
    private func attempts(among series: [AttemptSummary], in scope: AttemptScope?) throws(StoreError)
        -> [AttemptSummary]
    {
        guard let scope, let first = series.first?.attempt else { return series }
        let ids = Set<Int64>(try gradedAttempts(of: first.owner, lab: first.header.lab, in: scope).map(\.id))
        var own: [AttemptSummary] = series.filter { ids.contains($0.attempt.id) }
        let current: Int64? = try openable(among: own, in: scope).current(preferring: nil)?.attempt.id
        for index in own.indices { own[index].isCurrent = own[index].attempt.id == current }
        return own
    }

    /// Leaves out skipped cases that would displace an attempt that counts. The learner may have gone back to one before
    /// the limit was set.
    private func openable(among own: [AttemptSummary], in scope: AttemptScope?) throws(StoreError) -> [AttemptSummary] {
        guard let scope, let limit = scope.limit, let untouched = own.first(where: { $0.inputs == 0 })?.attempt else {
            return own
        }
        let all = try summaries(of: untouched.owner, lab: untouched.header.lab, in: scope)
        let displacing = limit.displacingAttempts(among: all)
        return own.filter { !displacing.contains($0.attempt.id) }
    }

    /// The numbers of attempts that were recorded under this name and merged into somebody else.
    ///
    /// The placeholder name for unnamed work is reused after a merge, so its new attempts need different numbers.
    private func mergedNumbers(like identity: SessionIdentity) throws(StoreError) -> [Int] {
        try read { db in
            try Int.fetchAll(
                db, sql: "SELECT number FROM attempt WHERE recorded_as = ? AND lab = ?",
                arguments: [identity.learner, identity.lab])
        }
    }

    /// Makes an earlier attempt the current one again.
    ///
    /// - Throws: `StoreError.rejected` if it was free so far, and the learner has used up their attempts.
    package func resume(_ attempt: SavedAttempt, in scope: AttemptScope? = nil) throws(StoreError) {
        try write { db in
            guard try Self.attempt(id: attempt.id, db) != nil else {
                throw StoreError.changedElsewhere(lab: attempt.header.lab)
            }
            if let scope, let limit = scope.limit {
                let own = try Self.summaries(of: attempt.owner, lab: attempt.header.lab, in: scope, db)
                let isFree = own.contains { $0.attempt.id == attempt.id && limit.isFree($0, among: own) }
                if isFree, limit.usage(by: own).isUsedUp { throw limit.refusal }
            }
            try Self.select(attempt, in: scope, db)
        }
    }

    static func select(_ attempt: SavedAttempt, in scope: AttemptScope? = nil, _ db: Database) throws {
        let others: [SavedAttempt] = try attempts(of: attempt.owner, lab: attempt.header.lab, in: scope, db)
        for other in others where other.series == attempt.series {
            try db.execute(
                sql: "UPDATE attempt SET selected = ? WHERE id = ?", arguments: [other.id == attempt.id, other.id])
        }
    }
}

/// Identifies a group of attempts, of which one is current.
struct AttemptSeries: Hashable {
    let owner: String
    let lab: String
    let mode: String
    let practiceSeed: UInt64?
}

extension AttemptSeries {
    init(_ header: JournalHeader, owner: String) {
        self.init(
            owner: owner, lab: header.lab, mode: header.mode, practiceSeed: header.practice ? header.seed.value : nil)
    }
}

extension SavedAttempt {
    var series: AttemptSeries { AttemptSeries(header, owner: owner) }
}

extension JournalHeader {
    /// The attempt's number, from 1.
    package var number: Int { attempt ?? 1 }

    /// False for practice and demonstrations.
    package var isGraded: Bool { !practice && Mode(rawValue: mode)?.counts == true }
}

extension [AttemptSummary] {
    /// The current attempt of a series: the one that was begun or resumed last.
    ///
    /// Up to version 0.2.0 each course had its own attempts, and none is selected. Then it is the last attempt of `course`
    /// if there is work in that course, and otherwise of the course with the most recent input.
    func current(preferring course: String?) -> AttemptSummary? {
        if let selected = filter(\.isSelected).max(by: { $0.attempt.id < $1.attempt.id }) { return selected }
        let worked = filter { $0.inputs > 0 }
        let latest =
            worked.first { $0.attempt.header.course == course }
            ?? worked.max { ($0.status.lastInput ?? 0, $0.attempt.id) < ($1.status.lastInput ?? 0, $1.attempt.id) }
            ?? self.max { $0.attempt.id < $1.attempt.id }
        return filter { $0.attempt.header.course == latest?.attempt.header.course }
            .max { $0.attempt.header.number < $1.attempt.header.number }
    }
}
