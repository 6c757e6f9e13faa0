import Wording

/// Why a lab cannot start or continue: a mistake in the lab, or a mode that it does not offer.
package enum SessionError: Error, Sendable, Hashable, CustomStringConvertible {
    case noValue(variable: String)
    case modeNotOffered(mode: String, lab: String, offered: [String])
    case noSteps(lab: String, mode: String)
    /// The attempt began in an edition with a case that this one lacks, or in one without cases.
    case noCase(lab: String)
    case sandbox(lab: String, message: String)
    /// A block of the lab does not parse; lint says more.
    case unreadable(lab: String, line: Int, message: String)
    /// A set-up block ended with an error.
    case setup(lab: String, line: Int, message: String)
    case noStep(lab: String, step: Int, of: Int)
    /// The solution of a step that is to be skipped does not pass it.
    case unsolved(lab: String, line: Int, step: Int, message: String)

    /// The error message, suitable for any front end.
    package var message: String {
        switch self {
        case .noValue(let variable):
            "The variable \(variable) has no value that satisfies its `not` constraint."
        case .modeNotOffered(let mode, let lab, let offered):
            "\(lab) has no \(mode) mode. Choose one of: \(offered.joined(separator: ", "))."
        case .noSteps(let lab, let mode): "\(lab) has no steps in \(mode) mode."
        case .noCase(let lab): "\(lab) does not have the case of this attempt."
        case .sandbox(let lab, let message): "Cannot create the sandbox of \(lab): \(message)"
        case .unreadable(let lab, let line, let message): "\(lab), line \(line): \(message)"
        case .setup(let lab, let line, let message): "\(lab): the setup on line \(line) failed: \(message)"
        case .noStep(let lab, let step, let count):
            "There is no step \(step): \(lab) has only \(counted(count, "step"))."
        case .unsolved(let lab, let line, let step, let message):
            "\(lab), line \(line): step \(step) cannot be skipped. \(message)"
        }
    }

    /// The line of the block that failed.
    package var line: Int? {
        switch self {
        case .unreadable(_, let line, _), .setup(_, let line, _), .unsolved(_, let line, _, _): line
        default: nil
        }
    }

    /// The message with advice for an author at the command line.
    package var description: String {
        switch self {
        case .modeNotOffered, .noStep, .noCase: message
        case .noValue: "\(message) Give it more values."
        case .sandbox: "\(message) Fix `sandbox` in its front matter."
        case .noSteps, .unreadable: "\(message) Run shardlab lint on the lab."
        case .setup, .unsolved: "\(message) Run shardlab test on the lab."
        }
    }
}
