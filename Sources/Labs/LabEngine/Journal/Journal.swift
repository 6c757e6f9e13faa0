package import LabFormat
import SimKernel

/// All inputs of a session in order, from which it can be replayed.
package struct Journal: Sendable, Hashable {
    /// The maximum size of a journal as JSON.
    package static let limitBytes = 64 << 20
    /// The maximum size of one input's text.
    package static let inputLimitBytes = 64 << 10

    package let header: JournalHeader
    package private(set) var lines: [JournalLine] = []
    /// The size of the lines as JSON, including one line feed per line.
    package private(set) var bytes = 0
    /// The last line as JSON, so that storing it need not encode it again.
    package private(set) var lastLineJSON: String?

    package init(header: JournalHeader) {
        self.header = header
    }

    /// Adds the next line.
    mutating func append(_ input: Input, at: Micros, clock: Int64?, record: Record) {
        append(JournalLine(n: lines.count + 1, at: at, clock: clock, input: input, record: record))
    }

    /// Adds a line as it was recorded.
    mutating func append(_ line: JournalLine) {
        lines.append(line)
        lastLineJSON = try? JSONLine.encode(line)
        bytes += (lastLineJSON?.utf8.count ?? 0) + 1
    }

    /// The behaviours under which a journal was made, in order: the header's, then that of each replay.
    package static func behaviours(_ header: JournalHeader, _ lines: [JournalLine]) -> [Int] {
        [header.behaviour]
            + lines.compactMap { if case .replay(let behaviour) = $0.input { behaviour } else { nil } }
    }

    /// Whether an earlier release recorded the journal's end.
    package static func needsUpgrade(_ header: JournalHeader, _ lines: [JournalLine]) -> Bool {
        behaviours(header, lines).last ?? header.behaviour < Behaviour.current
    }
}

/// Identifies a session, with everything else that its replay needs.
package struct JournalHeader: Sendable, Hashable, Codable {
    package var lab: String
    package var course: String
    package var learner: String
    package var mode: String
    package var seed: Hex64
    /// True where the seed was chosen with `--seed`.
    package var practice: Bool
    /// The behaviour at the beginning; the journal's `replay` lines record later ones.
    package var behaviour: Int
    /// SHA-256 of what decides verdicts and points, in hexadecimal.
    package var logic: String
    /// SHA-256 of the displayed text.
    package var text: String
    /// The attempt's number, from 2; nil for the first attempt.
    package var attempt: Int?
    /// Nil for attempts that began before options were shuffled.
    package var options: OptionOrder?
    /// Set if the seed depends on the secret of a class.
    package var salt: String?
    /// The id of the attempt's case, if its lab has cases.
    package var labCase: String?
    /// Nil if answers are judged at once.
    package var scoring: Scoring?

    package init(
        lab: String, course: String, learner: String, mode: String, seed: Hex64, practice: Bool, behaviour: Int,
        logic: String, text: String, attempt: Int? = nil, options: OptionOrder? = nil, salt: String? = nil,
        labCase: String? = nil, scoring: Scoring? = nil
    ) {
        self.lab = lab
        self.course = course
        self.learner = learner
        self.mode = mode
        self.seed = seed
        self.practice = practice
        self.behaviour = behaviour
        self.logic = logic
        self.text = text
        self.attempt = attempt
        self.options = options
        self.salt = salt
        self.labCase = labCase
        self.scoring = scoring
    }
}

extension JournalHeader {
    /// The header of a session that begins now.
    package init(_ lab: Lab, enhancements: [Enhancement], identity: SessionIdentity, mode: Mode) {
        self.init(
            lab: lab.id, course: identity.course, learner: identity.learner, mode: mode.rawValue,
            seed: Hex64(identity.seed), practice: identity.isPractice, behaviour: Behaviour.current,
            logic: LabDigest.logic(lab),
            text: LabDigest.text(lab, enhancements: enhancements),
            attempt: identity.attempt > 1 ? identity.attempt : nil,
            options: identity.optionOrder == .drawn ? .drawn : nil, salt: identity.isPractice ? nil : identity.salt,
            labCase: lab.drawnCase(for: identity, mode: mode)?.id,
            scoring: mode.counts && !identity.isPractice ? identity.scoring : nil)
    }
}
