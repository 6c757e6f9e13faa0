import Classroom
import LabEngine
import Storage

/// Adds up the help that one learner took in a lab.
struct HelpTally {
    /// An attempt may be both stored and uploaded, or be in several files. Its help counts once.
    private struct Key: Hashable {
        let mode: String
        let attempt: Int
        let isPractice: Bool
        let isFromHome: Bool
    }

    private var stored: [Key: HelpCount] = [:]
    private var uploaded: [Key: HelpCount] = [:]

    /// Keeps the sums of what a file claims from overflowing.
    private static let maxClaimedHelp = 1_000_000

    var total: HelpCount {
        stored.merging(uploaded) { $0.combined(with: $1, by: max) }.values
            .reduce(HelpCount()) { $0.combined(with: $1, by: +) }
    }

    mutating func add(_ work: MemberAttempt) {
        let status: AttemptStatus = work.status
        let help = HelpCount(
            hints: status.hints, revealedBlanks: status.revealedBlanks, solutions: status.solutions,
            givenUpSteps: status.givenUpSteps)
        guard help != HelpCount() else { return }
        let header: JournalHeader = work.attempt.header
        let key = Key(mode: header.mode, attempt: header.number, isPractice: header.practice, isFromHome: false)
        stored[key] = help.combined(with: stored[key] ?? HelpCount(), by: +)
    }

    mutating func add(_ result: UploadResult) {
        let isFromHome: Bool = result.attempts.first?.isFromHome == true
        for taken in result.help {
            let key = Key(mode: taken.mode, attempt: taken.attempt, isPractice: taken.practice, isFromHome: isFromHome)
            let help = HelpCount(
                hints: taken.hints, revealedBlanks: taken.revealedBlanks, solutions: taken.solutions,
                givenUpSteps: taken.givenUpSteps ?? 0)
            uploaded[key] = help.combined(with: uploaded[key] ?? HelpCount()) { min(max($0, $1), Self.maxClaimedHelp) }
        }
    }
}
