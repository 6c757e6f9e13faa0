import LabFormat
import Wording

/// What a conversion has kept and lost.
struct TutorialReport {
    struct Finding {
        let line: Int
        var problem: String
        let remedy: String
        var isSkip: Bool = false

        /// The comment that stays in the lab until its author removes it.
        var comment: String {
            let text = "Line \(line) of the tutorial: \(problem) \(remedy)".split(whereSeparator: \.isWhitespace)
            return "\(Tutorial.findingMark) \(text.joined(separator: " ").replacing("-->", with: "->")) -->"
        }
    }

    var findings: [Finding] = []
    var runnable: Int = 0
    var skipped: Int = 0
    /// Commands such as those that install MongoDB.
    var unnecessary: Int = 0
    var folded: Int = 0
    var exercises: Int = 0
    var ungradedLines: [Int] = []
    var equalResults: Int = 0

    /// The verdict, and the counts.
    func summary(of path: String) -> String {
        let total = runnable + skipped + unnecessary + folded
        guard total > 0 else {
            return "\(path) has no commands of the MongoDB shell in its code blocks, so the lab is only text."
        }
        let verdict =
            !findings.isEmpty
            ? "The lab may not show what the tutorial teaches: \(counted(findings.count, "problem")) to repair."
            : equalResults > 0
                ? "No problems were found, and the sandbox reproduces \(counted(equalResults, "result"))."
                : "No problems were found, but no result was compared. Play the lab to check it."
        let others = [(unnecessary, "not needed"), (folded, "folded"), (skipped, "skipped")].filter { $0.0 > 0 }
            .map { "\($0) \($1)" }
        return "\(verdict)\nThe sandbox runs \(runnable) of \(counted(total, "command")) in \(path)"
            + (others.isEmpty ? "." : " (\(others.joined(separator: ", "))).")
            + (exercises > 0 ? " The lab has \(counted(exercises, "exercise"))." : "")
    }

    func notes(on path: String) -> [String] {
        let ungraded =
            "These lines are not exercises, because they fail, find nothing or insert sample data: "
            + ungradedLines.map(String.init).joined(separator: ", ") + "."
        return findings.sorted { $0.line < $1.line }.map { "\(path):\($0.line): \($0.problem)\n  \($0.remedy)" }
            + (ungradedLines.isEmpty ? [] : [ungraded])
    }
}
