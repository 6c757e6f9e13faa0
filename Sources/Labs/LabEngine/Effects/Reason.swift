package import LabShell

/// Why a part of a step does not hold: one false assertion, empty blank or open question.
package struct Reason: Sendable, Hashable {
    /// The assertion's source; empty for a question or a blank.
    package var assertion: String
    /// The values of both sides, or what is missing.
    package var details: [String]
    /// Advice for the learner, usually the author's.
    package var message: String?
    package var remedy: Remedy?
    /// The conditions of the advice that failed, which only the lab's tests report.
    package internal(set) var skippedConditions: [ChosenAdvice.SkippedCondition] = []
    /// The line of the check on which the advice starts, from 1.
    package internal(set) var adviceLine: Int?
    var adviceValues: [String] = []
    /// Whether the assertion's value is `undefined`.
    var isUndefined: Bool = false
}

extension Reason {
    package init(assertion: String = "", notes: [String] = [], message: String? = nil, remedy: Remedy? = nil) {
        self.init(assertion: assertion, details: notes, message: message, remedy: remedy)
    }
}
