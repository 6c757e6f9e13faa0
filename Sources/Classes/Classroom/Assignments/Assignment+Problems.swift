package import LabFormat

extension Assignment {
    /// The rules that can fail validation. The raw values are the names of their form fields.
    package enum Field: String, Sendable, CaseIterable {
        case opens, due, closes, minutes, attempts
        case latePercent = "late-percent"
        case modes = "mode"
        case maxPoints = "max-points"
    }

    package static let attemptsRange = 1...100
    package static let minutesRange = 1...10_080
    package static let maxPointsRange = 0.01...1_000_000

    /// Why the rules cannot be saved; empty if they can.
    package func problems(for lab: Lab) -> [Field: String] {
        var problems: [Field: String] = dateProblems
        if !(0...100).contains(latePercent) {
            problems[.latePercent] = "Enter a percentage from 0 to 100."
        } else if latePercent > 0, closes == nil {
            problems[.closes, default: ""] = "Set a closing date to give credit for late work."
        }
        if let maxAttempts, !Self.attemptsRange.contains(maxAttempts) {
            problems[.attempts] = "Enter 1 to \(Self.attemptsRange.upperBound) attempts, or leave it empty."
        }
        if let minutes, !Self.minutesRange.contains(minutes) {
            problems[.minutes] = "Enter 1 to \(Self.minutesRange.upperBound) minutes."
        }
        if lab.modes.contains(where: \.counts), gradedModes(of: lab).isEmpty {
            problems[.modes] = "Choose at least one mode other than demo."
        }
        if let maxPoints, !Self.maxPointsRange.contains(maxPoints) {
            problems[.maxPoints] = "Enter a positive number up to a million, or leave it empty."
        }
        return problems
    }

    private var dateProblems: [Field: String] {
        var problems: [Field: String] = [:]
        if isExam, opens == nil { problems[.opens] = "An exam needs an opening date." }
        guard let due else {
            if isExam { problems[.due] = "An exam needs a closing date." }
            if closes != nil { problems[.due] = "A closing date needs a due date." }
            return problems
        }
        if let opens, due <= opens {
            problems[.due] = "The \(isExam ? "closing" : "due") date must be after the opening date."
        }
        if let closes, closes < due { problems[.closes] = "The closing date must not be before the due date." }
        return problems
    }
}
