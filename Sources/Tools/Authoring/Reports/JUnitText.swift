import LabEngine
package import LabLibrary
import LabViews

/// Lab tests as JUnit XML, with a suite for each lab and a `testcase` for each proof.
package enum JUnitText {
    package static func xml(_ reports: [LabReport], in library: LabSearchPath, paths: ReportPaths) -> String {
        var lines = ["<?xml version=\"1.0\" encoding=\"UTF-8\"?>", "<testsuites\(counts(reports.flatMap(\.tests)))>"]
        for report in reports {
            let file = paths.shown(report.path)
            lines.append("  <testsuite\(attributes(["name": report.lab]))\(counts(report.tests))>")
            lines += report.tests.map { result in
                element(
                    result, file: result.path.map(paths.shown) ?? file,
                    finding: TestFinding(result, of: report, in: library, paths: paths))
            }
            lines.append("  </testsuite>")
        }
        return (lines + ["</testsuites>", ""]).joined(separator: "\n")
    }

    private static func element(_ result: ProofResult, file: String, finding: TestFinding?) -> String {
        // The line and the mode tell apart tests that would have the same name.
        let subject = result.kind == .lint ? "\(result.subject) on line \(result.line)" : result.subject
        let labCase: String = result.labCase.map { "case \($0)" } ?? ""
        let parts: [String] = [result.kind.name, result.step ?? "", subject, labCase, result.learner, result.mode]
        let name = parts.filter { !$0.isEmpty }.joined(separator: ": ")
        let open =
            "    <testcase"
            + attributes(["classname": result.lab, "name": name, "file": file, "line": String(result.line)])
        guard let finding else { return open + "/>" }
        let details = escaped(finding.details)
        guard let failure = result.failure else { return open + "><system-out>\(details)</system-out></testcase>" }
        let cause = attributes(["message": failure, "type": result.kind.name])
        return open + "><failure\(cause)>\(details)</failure></testcase>"
    }

    private static func counts(_ results: [ProofResult]) -> String {
        attributes(["tests": String(results.count), "failures": String(results.count { !$0.passed })])
    }

    private static func attributes(_ values: KeyValuePairs<String, String>) -> String {
        values.map { " \($0.key)=\"\(escaped($0.value))\"" }.joined()
    }

    /// Replaces characters that XML 1.0 does not allow by a question mark.
    static func escaped(_ text: String) -> String {
        text.unicodeScalars.reduce(into: "") { result, scalar in
            switch scalar {
            case "\n": result += "&#10;"
            case "\t": result += "&#9;"
            case _ where scalar.value < 0x20 || scalar.value == 0xFFFE || scalar.value == 0xFFFF: result += "?"
            default: result += MarkupText.entity(scalar) ?? String(scalar)
            }
        }
    }
}
