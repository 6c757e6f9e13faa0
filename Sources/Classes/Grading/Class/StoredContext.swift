import Classroom
import LabEngine
import Storage

/// What a data folder knows about an attempt besides its journal, so that `class` agrees with the dashboard.
struct StoredContext: Sendable {
    private struct Key: Hashable {
        let owner: String
        let lab: String
    }

    private var attempts: [Key: [AttemptSummary]] = [:]
    private var asking: Set<Key> = []
    private let now = WallTime.now()

    init(_ store: DataStore, requests: [HelpRequest] = []) throws {
        for summary in try store.summaries() {
            attempts[Key(owner: summary.attempt.owner, lab: summary.attempt.header.lab), default: []].append(summary)
        }
        for request in requests {
            if let person = try store.person(id: request.person) {
                asking.insert(Key(owner: person.learner, lab: request.lab))
            }
        }
    }

    func completing(_ replayed: VerifiedFile, of attempt: SavedAttempt) -> VerifiedFile {
        guard replayed.verification.accepted else { return replayed }
        let key = Key(owner: attempt.owner, lab: attempt.header.lab)
        var result = replayed
        let others = (attempts[key] ?? []).filter { $0.attempt.id != attempt.id }
        let help = others.map { $0.status.helpTaken(in: $0.attempt.header) }.filter { !$0.isEmpty }
        if !help.isEmpty { result.otherHelp = help }
        if replayed.verification.lastInput ?? now <= now - LabActivity.awaySeconds { result.openStep?.stuck = false }
        if asking.contains(key) {
            result.openStep?.asksForHelp = true
            result.openStep?.stuck = true
        }
        return result
    }
}
