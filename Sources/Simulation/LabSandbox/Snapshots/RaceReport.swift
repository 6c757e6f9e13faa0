package import BSON
package import ShardCluster

/// The result of the shell's `testRace`.
package struct RaceReport: Sendable, Equatable {
    package enum Kind: String, Sendable, CaseIterable {
        case alone, concurrent, crash

        package var title: String { self == .alone ? "Alone" : self == .concurrent ? "Two at once" : "Crash" }
    }

    package struct Outcome: Sendable, Equatable {
        package let kind: Kind
        package var orders: Int = 0
        /// The shortest failing history, or else one that passed; nil if this kind was not tested.
        package var history: RaceHistory?

        package init(_ kind: Kind) { self.kind = kind }

        package var hasFailed: Bool { history?.problem != nil }
        package var hasPassed: Bool { history != nil && !hasFailed }
        package var verdict: String { hasPassed ? "passed" : hasFailed ? "failed" : "not tested" }
    }

    package var outcomes: [Outcome] = []

    package init() {}

    package var failure: Outcome? { outcomes.first(where: \.hasFailed) }
    package var summary: String { outcomes.map { "\($0.kind.title): \($0.verdict)." }.joined(separator: " ") }
}

/// What the requests did in one order.
package struct RaceHistory: Sendable, Equatable {
    package enum Lane: String, Sendable, CaseIterable {
        case a = "A"
        case b = "B"
        case c = "C"
    }

    package struct Step: Sendable, Equatable {
        package enum Kind: Sendable {
            case command, failedCommand, crash, note
        }

        package let lane: Lane
        package let kind: Kind
        /// Such as "users.findOne" or "is retried".
        package let action: String
        /// Nil in the lab's own code.
        package var line: Int?
        package var reply: String = ""
        package var changes: [DocumentChange] = []

        package init(_ lane: Lane, _ kind: Kind, _ action: String) {
            self.lane = lane
            self.kind = kind
            self.action = action
        }
    }

    package var titles: [Lane: String] = [:]
    package var steps: [Step] = []
    package var problem: String?
    /// The documents that show the problem.
    package var evidence: [BSONDocument] = []
    package var evidenceCollection: String?
    package var strayWrite: StrayWrite?

    package init() {}

    /// The line of the learner's code to look at first.
    package var decidingLine: Int? {
        strayWrite?.line
            ?? steps.last { $0.kind == .failedCommand || $0.kind == .command && $0.action != "commitTransaction" }?.line
    }
}

/// A write that was sent without its session while the same code had a transaction open.
package struct StrayWrite: Sendable, Equatable {
    private let collection: String
    let line: Int?

    package init(to collection: String, line: Int?) {
        self.collection = collection
        self.line = line
    }

    package var hint: String {
        "The write to \(collection)\(line.map { " in line \($0)" } ?? "") is outside the transaction, so it is never rolled back. "
            + "Instead of db, use the database from your session's getDatabase()."
    }
}
