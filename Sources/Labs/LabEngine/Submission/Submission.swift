package import LabFormat

/// A learner's work in one file: header, all inputs with their recorded effects, and a digest.
///
/// The file has one JSON object per line: the head, the journal's lines, and the seal.
package struct Submission: Sendable, Hashable {
    package static let format = "shardlab submission"
    package static let version = 1
    /// The maximum file size: a full journal, the lab's texts, head and seal.
    package static let limitBytes = Journal.limitBytes + (2 << 20)

    package var header: JournalHeader
    /// The name given at submission to work that was recorded without one.
    package var name: String?
    /// The lab as the learner played it; nil in downloads from a server, for uploaded labs, and in files of 0.1.0.
    package var edition: LogicTexts?
    /// Submissions of the learner's attempts that had more points than this one at some time, as text.
    package var otherAttempts: [String] = []
    /// Help taken in the learner's other attempts on the lab.
    package var otherHelp: [HelpTaken] = []
    /// The `Lab.askDigests` of the edition that the learner played; empty in files of 0.14.0 and earlier.
    var askDigests: [String: String] = [:]
    package var lines: [JournalLine]
    package var seal: Seal
    /// Whether it was read from a store, and not from a file that its learner could edit.
    var isStored = false

    struct Head: Codable {
        var format: String
        var version: Int
        var header: JournalHeader
        var name: String?
        var edition: LogicTexts?
        var otherAttempts: [String]?
        var otherHelp: [HelpTaken]?
        var askDigests: [String: String]?

        private enum CodingKeys: String, CodingKey {
            case format, version, header, name, otherAttempts, otherHelp
            case edition = "lab"
            // Keys are sorted, and a file must begin with `format`.
            case askDigests = "questions"
        }
    }

    /// The last line: the claimed result, and a digest of all bytes before it.
    package struct Seal: Sendable, Hashable, Codable {
        package var digest: String
        package var lines: Int
        package var points: Int
        package var of: Int
        package var passed: Int
        package var steps: Int
    }
}

extension Submission {
    /// Whether a file begins as submissions do.
    package static func isSubmission(_ bytes: some Collection<UInt8>) -> Bool {
        bytes.prefix(100).starts(with: Array(#"{"format":"\#(format)""#.utf8))
    }

    /// The file's text for a session; `name` is for work that was recorded without one.
    ///
    /// - Parameter played: The lab that the learner saw, if the session is a replay in another edition.
    package static func text(
        of session: Session, played: Lab? = nil, edition: LogicTexts? = nil, name: String? = nil,
        otherAttempts: [String] = [],
        otherHelp: [HelpTaken] = []
    ) throws -> String {
        let digests = (played ?? session.plan.lab).askDigests
        let head = Head(
            format: format, version: version, header: session.journal.header, name: name, edition: edition?.portable,
            otherAttempts: otherAttempts.isEmpty ? nil : otherAttempts,
            otherHelp: otherHelp.isEmpty ? nil : otherHelp,
            askDigests: digests.count > 1 ? digests : nil)
        var body = try JSONLine.encode(head) + "\n"
        for line in session.journal.lines { body += try JSONLine.encode(line) + "\n" }
        let seal = Seal(
            digest: SHA256Text.of(body), lines: session.journal.lines.count, points: session.points,
            of: session.plan.points, passed: session.passedSteps, steps: session.plan.steps.count)
        return try body + JSONLine.encode(seal) + "\n"
    }

    /// A stored journal, ready to be verified like a file. It claims the results that its last line records.
    package init(header: JournalHeader, lines: [JournalLine], edition: LogicTexts?) {
        let (lab, last) = (edition?.edition?.lab, lines.last?.record)
        (self.header, self.lines, self.edition, isStored) = (header, lines, edition, true)
        askDigests = lab?.askDigests ?? [:]
        seal = Seal(
            digest: "", lines: lines.count, points: last?.points ?? 0, of: lab?.points(in: header.mode) ?? 0,
            passed: last?.passed ?? 0, steps: lab?.steps(playedIn: header.mode).count ?? 0)
    }
}

/// The help that a learner took in one attempt.
package struct HelpTaken: Sendable, Hashable, Codable {
    package var mode: String
    /// The attempt's number, from 1.
    package var attempt: Int
    package var practice: Bool
    package var hints: Int
    package var revealedBlanks: Int
    package var solutions: Int
    /// Nil if no step was given up.
    package var givenUpSteps: Int?

    package init(mode: String, attempt: Int?, practice: Bool = false, _ activity: Activity) {
        self.mode = mode
        self.attempt = attempt ?? 1
        self.practice = practice
        (hints, revealedBlanks, solutions) = (activity.hints, activity.revealedBlanks, activity.solutions)
        givenUpSteps = activity.givenUpSteps
    }

    package init(
        mode: String, attempt: Int, practice: Bool, hints: Int, revealedBlanks: Int, solutions: Int,
        givenUpSteps: Int = 0
    ) {
        self.givenUpSteps = givenUpSteps > 0 ? givenUpSteps : nil
        (self.mode, self.attempt, self.practice) = (mode, attempt, practice)
        (self.hints, self.revealedBlanks, self.solutions) = (hints, revealedBlanks, solutions)
    }

    package var isEmpty: Bool { hints <= 0 && revealedBlanks <= 0 && solutions <= 0 && givenUpSteps ?? 0 <= 0 }
}
