package import SimKernel

/// One input, when it arrived, and its recorded effects.
package struct JournalLine: Sendable, Hashable, Codable {
    /// The line's place in its journal, from 1.
    package var n: Int
    /// Virtual time of the sandbox when the input arrived, in microseconds.
    package var at: Micros
    /// Wall time when the input arrived, in seconds since 1970, by the learner's machine; replay ignores it.
    package var clock: Int64?
    package var input: Input
    package var record: Record

    package init(n: Int, at: Micros, clock: Int64?, input: Input, record: Record) {
        self.n = n
        self.at = at
        self.clock = clock
        self.input = input
        self.record = record
    }

    /// When the line was added. A written answer has the time at which its draft was saved, which can be before the
    /// line that it follows.
    package func clock(after previous: Int64?) -> Int64? {
        input.isWrite ? clock.map { max($0, previous ?? $0) } : clock
    }
}

/// The part of an input's effects that a replay must reproduce.
package struct Record: Sendable, Hashable, Codable {
    /// The current step after the input, from 1.
    package var step: Int
    /// Points of the whole session after the input.
    package var points: Int
    /// How many steps have passed.
    package var passed: Int
    /// The sandbox's virtual time after the input, in microseconds.
    package var now: Micros
    /// The sandbox's state hash after the input.
    package var state: Hex64
    /// Set by `:check` only.
    package var verdicts: [RecordedVerdict]?
    /// The input was refused and changed nothing.
    package var refused: Bool?
    /// The command exceeded the step or memory limit and was undone.
    package var undone: Bool?
    /// The input ended its step without passing it.
    package var gaveUp: Bool?
    /// Set if the input left a step with deferred scoring: whether the next one starts from the solved state.
    package var fromSolution: Bool?

    package init(
        step: Int, points: Int, passed: Int, now: Micros, state: Hex64, verdicts: [RecordedVerdict]?, refused: Bool?,
        undone: Bool? = nil
    ) {
        self.step = step
        self.points = points
        self.passed = passed
        self.now = now
        self.state = state
        self.verdicts = verdicts
        self.refused = refused
        self.undone = undone
    }
}

/// A verdict without its explanation, so that messages can be reworded without invalidating journals.
package struct RecordedVerdict: Sendable, Hashable, Codable {
    package var part: Verdict.Part
    /// Nil in journals of version 0.1.0.
    package var id: String?
    package var title: String
    package var holds: Bool
    package var points: Int

    package init(_ verdict: Verdict) {
        part = verdict.part
        id = verdict.id.isEmpty ? nil : verdict.id
        title = verdict.title
        holds = verdict.holds
        points = verdict.points
    }

    /// The fields that a replay compares. The title is left out because it may be reworded.
    var outcome: Outcome { Outcome(part: part, holds: holds, points: points) }

    struct Outcome: Hashable {
        let part: Verdict.Part
        let holds: Bool
        let points: Int
    }
}
