import LabFormat
import Wording

/// What a conversion has done, and what nobody has checked. It never approves a draft.
struct TutorialReport {
    struct Finding {
        /// The most important come first, because the others often follow from them.
        enum Kind: Comparable {
            case cluster, skippedCommand, other, differentResult
        }

        var kind: Kind = .other
        let line: Int
        var problem: String
        let remedy: String

        /// The comment that stays in the lab until its author removes it.
        var comment: String { TutorialReport.comment("Line \(line) of the tutorial: \(problem) \(remedy)") }
    }

    struct Question {
        let title: String
        /// How it is graded, or why it is not.
        var outcome: String
        var warnings: [String] = []
        var isGraded: Bool = false
    }

    var findings: [Finding] = []
    var missedCommands: [CommandScan] = []
    var questions: [Question] = []
    var variableLines: [String] = []
    var runnable: Int = 0
    var skipped: Int = 0
    /// Commands such as those that install MongoDB.
    var unnecessary: Int = 0
    var folded: Int = 0
    var equalResults: Int = 0
    var differentResults: Int = 0

    private static let maxListed: Int = 10

    private var total: Int { runnable + skipped + unnecessary + folded }

    /// The comments for the start of the lab, of which `shardlab test` warns.
    var openingComments: [String] {
        let lines = missedCommands.prefix(50).map { String($0.line) }.joined(separator: ", ")
        return (runnable == 0 ? [Self.comment("No command of the tutorial runs, so this lab is only text.")] : [])
            + (lines.isEmpty ? [] : [Self.comment("These lines of the tutorial were not converted: \(lines).")])
    }

    /// - Parameter written: A line about the files, which comes second if nothing ran.
    func summary(of path: String, written: String? = nil) -> [String] {
        let others = [(unnecessary, "not needed"), (folded, "folded"), (skipped, "skipped")].filter { $0.0 > 0 }
            .map { "\($0) \($1)" }
        let counts =
            "\(runnable) of \(counted(total, "command"))"
            + (others.isEmpty ? "." : " (\(others.joined(separator: ", "))).")
        let files = [written].compactMap(\.self)
        guard runnable > 0 else {
            let reason =
                total > 0 ? "Ran \(counts)" : "\(path) has no commands of the MongoDB shell in its code blocks."
            return ["No command ran, so the lab is only text. \(reason)"] + files
        }
        let unchecked = max(0, runnable - equalResults - differentResults)
        let results =
            "Results: \(equalResults) as in the tutorial, \(differentResults) different, \(unchecked) with nothing to compare."
        return files + ["Ran \(counts) \(results)"]
    }

    func details(of path: String) -> [String] { variableLines + problemLines(path) + missedLines(path) + questionLines }

    private func problemLines(_ path: String) -> [String] {
        guard !findings.isEmpty else { return [] }
        var seen: Set<String> = []
        let distinct = findings.sorted { ($0.kind, $0.line) < ($1.kind, $1.line) }.filter {
            seen.insert($0.problem).inserted
        }
        let shown = distinct.prefix(Self.maxListed)
        let rest = findings.count - shown.count
        var lines = ["", "\(counted(findings.count, "problem")) to repair, the most important first:"]
        for finding in shown {
            lines += "\(path):\(finding.line): \(finding.problem)".split(separator: "\n").map { String($0) }
            lines.append("  " + finding.remedy)
        }
        if rest > 0 {
            lines.append("The lab has \(rest) more as TODO(convert) comments. They may follow from these.")
        }
        return lines
    }

    private func missedLines(_ path: String) -> [String] {
        guard !missedCommands.isEmpty else { return [] }
        let heading =
            missedCommands.count == 1
            ? "1 line looks like a command, and was not converted:"
            : "\(missedCommands.count) lines look like commands, and were not converted:"
        var lines = ["", heading]
        for missed in missedCommands.prefix(Self.maxListed) {
            lines.append("\(path):\(missed.line): \(missed.text.prefix(80))")
        }
        if missedCommands.count > Self.maxListed { lines.append("and \(missedCommands.count - Self.maxListed) more.") }
        lines.append("  To run such a line, put it into a code fence of `js` or `sh`, with nothing before the command.")
        return lines
    }

    private var questionLines: [String] {
        guard !questions.isEmpty else { return [] }
        let graded = questions.count(where: \.isGraded)
        let caution =
            "A wrong query can still give the right result on this data. "
            + "Before you give marks, look for those with `shardlab test`."
        var lines = ["", "\(counted(graded, "exercise")) from \(counted(questions.count, "question")):"]
        for question in questions {
            lines += [question.title, "  \(question.outcome)"]
            lines += question.warnings.map { "  Warning: \($0)" }
        }
        if graded > 0 { lines.append(caution) }
        return lines
    }

    private static func comment(_ text: String) -> String {
        let words = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return "\(Tutorial.findingMark) \(words.replacing("-->", with: "->")) -->"
    }
}
