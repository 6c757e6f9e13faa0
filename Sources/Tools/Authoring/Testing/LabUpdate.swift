package import LabEngine
import LabFormat
import Wording

/// Writes what a lab's commands print into those `output` blocks that are empty or do not match, and adds variants to
/// exercises that accept wrong code.
package struct LabUpdate {
    /// The lab's text, in which nothing else has changed.
    package private(set) var text: String
    private var outputCount: Int = 0
    private var variantCount: Int = 0
    /// Why `text` would not load, and must not be saved.
    package private(set) var problem: String?

    /// Stands in an empty block, which would not parse.
    private static let placeholder: String = "(not recorded)"

    /// Nil if the lab cannot be read. Steps after one whose solution fails are not reached.
    package init?(_ texts: LogicTexts, options: LabTest.Options = LabTest.Options()) {
        var texts = texts
        var lines = Self.lines(of: texts.lab)
        for finding in texts.parsedLab.diagnostics.reversed()
        where finding.rule == "empty-text" && finding.path == texts.path {
            guard let fence = lines[number: finding.line], fence.trimmed.hasSuffix("output") else { continue }
            lines.insert(contentsOf: Self.lines(Self.placeholder, below: fence), at: finding.line)
        }
        texts.lab = lines.joined()
        guard texts.parsedLab.isPlayable, let edition = texts.edition else { return nil }
        var options = options
        if !edition.lab.variables.isEmpty { options.seeds = max(options.seeds, 12) }
        let runs = Self.runs(of: LabTest(edition, options: options))
        for block in edition.lab.steps.flatMap(\.shells).reversed() {
            guard let output = block.output, case let end = output.line + output.text.utf8.count(where: { $0 == 0x0A }),
                end <= lines.count
            else { continue }
            if let runs = runs[block.line], !runs.allSatisfy(\.run.hasExpectedOutput) {
                let pattern = OutputPattern.revising(
                    ExpectedOutput.tidy(output.text), for: runs.map { ($0.run.printed, $0.values) })
                lines.replaceSubrange(output.line..<end, with: Self.lines(pattern, below: lines[output.line - 1]))
                outputCount += 1
            } else if output.text.trimmed == Self.placeholder {
                lines.remove(at: output.line)
            }
        }
        texts.lab = lines.joined()
        let variants = texts.edition.map { Self.variantBlocks(of: LabTest($0, options: options)) } ?? [:]
        lines = Self.lines(of: texts.lab)
        for (line, blocks) in variants.sorted(by: { $0.key > $1.key }) where !blocks.isEmpty {
            Self.insert(blocks, afterBlockAt: line, in: &lines)
            variantCount += blocks.count
        }
        text = lines.joined()
        texts.lab = text
        // An empty block that no test has reached was an error before, too.
        problem = texts.parsedLab.diagnostics.first { $0.severity == .error && $0.rule != "empty-text" }?.message
    }

    /// Such as "2 outputs and 1 variant"; nil if nothing has changed.
    package var summary: String? {
        let counts = [(outputCount, "output"), (variantCount, "variant")].filter { $0.0 > 0 }
        return counts.isEmpty ? nil : listed(counts.map { counted($0, $1) })
    }

    private static func insert(_ blocks: [String], afterBlockAt line: Int, in lines: inout [String]) {
        let opening = lines[line - 1]
        let fence = opening.trimmed.prefix { "`~".contains($0) }
        guard let closing = lines[line...].firstIndex(where: { $0.trimmed.hasPrefix(fence) }) else { return }
        if closing == lines.count - 1 { lines[closing] += opening.suffix(1) }
        lines.insert(contentsOf: blocks.flatMap { Self.lines("\n" + $0, below: opening) }, at: closing + 1)
    }

    /// The runs of all seeds and cases, by the line of their `shell` block.
    private static func runs(of test: LabTest) -> [Int: [(run: BlockRun, values: Substitution)]] {
        let lab = test.source.lab
        let steps = zip(1..., lab.steps).filter {
            test.options.step ?? $0 == $0 && $1.shells.contains { $0.output != nil }
        }.map(\.1.line)
        var runs: [Int: [(run: BlockRun, values: Substitution)]] = [:]
        for learners in test.learners where !steps.isEmpty {
            for index in learners.names.indices {
                guard var session = try? learners.session(of: index, in: lab.primaryMode) else { continue }
                for step in session.plan.steps where steps.contains(step.line) {
                    guard (try? session.solveSteps(before: step.number)) != nil else { break }
                    for run in StepProof(entry: session).blockRuns {
                        if let line = run.expected?.line {
                            runs[line, default: []].append((run, Substitution(session.plan.variables)))
                        }
                    }
                }
            }
        }
        return runs
    }

    /// The lines as the parser counts them, each with its line ending.
    private static func lines(of text: String) -> [String] {
        var lines = [""]
        for character in text {
            lines[lines.count - 1].append(character)
            if ["\n", "\r", "\r\n"].contains(character) { lines.append("") }
        }
        return lines
    }

    /// Gives the lines the fence's indentation and line ending.
    private static func lines(_ text: String, below fence: String) -> [String] {
        text.split(separator: "\n", omittingEmptySubsequences: false).map {
            fence.prefix(while: \.isWhitespace) + $0 + String(fence.suffix(1))
        }
    }
}
