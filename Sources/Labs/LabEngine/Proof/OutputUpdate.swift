import LabFormat

/// Writes what a lab's commands print into those `output` blocks that are empty or do not match.
package struct OutputUpdate {
    /// The lab's text, in which nothing else has changed.
    package private(set) var text: String
    package private(set) var count: Int = 0

    /// Stands in an empty block, which would not parse.
    private static let placeholder: String = "(not recorded)"

    /// Nil if the lab cannot be read. Steps after one whose solution fails are not reached.
    package init?(_ texts: LogicTexts, options: LabTest.Options = LabTest.Options()) {
        var texts = texts
        var lines = texts.lab.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map {
            String(Substring($0))
        }
        for finding in texts.parsedLab.diagnostics.reversed()
        where finding.rule == "empty-text" && finding.path == texts.path {
            guard let fence = lines[number: finding.line], fence.trimmed.hasSuffix("output") else { continue }
            lines.insert(contentsOf: Self.lines(Self.placeholder, below: fence), at: finding.line)
        }
        texts.lab = lines.joined(separator: "\n")
        guard texts.parsedLab.isPlayable, let edition = texts.edition else { return nil }
        var options = options
        if !edition.lab.variables.isEmpty { options.seeds = max(options.seeds, 12) }
        let runs = Self.runs(of: LabTest(edition, options: options))
        for block in edition.lab.steps.flatMap(\.shells).reversed() {
            guard let output = block.output, case let end = output.line + output.text.utf8.count(where: { $0 == 0x0A }),
                end <= lines.count
            else { continue }
            if let runs = runs[block.line], !runs.allSatisfy(\.hasExpectedOutput) {
                lines.replaceSubrange(
                    output.line..<end, with: Self.lines(Self.merged(runs.map(\.printed)), below: lines[output.line - 1])
                )
                count += 1
            } else if output.text.trimmed == Self.placeholder {
                lines.remove(at: output.line)
            }
        }
        text = lines.joined(separator: "\n")
    }

    /// The runs of all seeds and cases, by the line of their `shell` block.
    private static func runs(of test: LabTest) -> [Int: [BlockRun]] {
        let lab = test.source.lab
        let steps = zip(1..., lab.steps).filter {
            test.options.step ?? $0 == $0 && $1.shells.contains { $0.output != nil }
        }.map(\.1.line)
        var runs: [Int: [BlockRun]] = [:]
        for learners in test.learners where !steps.isEmpty {
            for index in learners.names.indices {
                guard var session = try? learners.session(of: index, in: lab.primaryMode) else { continue }
                for step in session.plan.steps where steps.contains(step.line) {
                    guard (try? session.solveSteps(before: step.number)) != nil else { break }
                    for run in StepProof(entry: session).blockRuns {
                        if let line = run.expected?.line { runs[line, default: []].append(run) }
                    }
                }
            }
        }
        return runs
    }

    /// Gives the lines the fence's indentation and line ending. What a lab would read as markup becomes `...`.
    private static func lines(_ text: String, below fence: String) -> [String] {
        // A generated id contains the time, which differs between learners.
        let safe = text.replacing(/ObjectId\('\w+'\)/, with: "ObjectId('...')").replacing(
            /\$\{|`{3,}|~{3,}|[\x00-\x08\x0B-\x1F\x7F]/.matchingSemantics(.unicodeScalar), with: "...")
        return (safe.trimmed.isEmpty ? "..." : safe).split(separator: "\n", omittingEmptySubsequences: false).map {
            fence.prefix(while: \.isWhitespace) + $0 + (fence.utf8.last == 0x0D ? "\r" : "")
        }
    }

    /// One text that matches all of them, with `...` for the words, or else the lines, that differ.
    private static func merged(_ texts: [String]) -> String {
        merged(texts.map { $0.split(separator: "\n", omittingEmptySubsequences: false) }) { lines in
            merged(lines.map { $0.matches(of: /[\w.-]+(?::[\w.-]+)*|./).map(\.output) }) { _ in "..." }.joined()
        }.joined(separator: "\n")
    }

    /// Merges lists of one length item by item. Of other lists, it keeps the start and the end that they share.
    private static func merged(_ lists: [[Substring]], differing: ([Substring]) -> String) -> [String] {
        let first = lists[0]
        if lists.allSatisfy({ $0.count == first.count }) {
            return first.indices.map { index in
                lists.allSatisfy { $0[index] == first[index] }
                    ? String(first[index]) : differing(lists.map { $0[index] })
            }
        }
        let maxShared = max((lists.map(\.count).min() ?? 0) - 1, 0)
        let start = (0..<maxShared).prefix { index in lists.allSatisfy { $0[index] == first[index] } }.count
        let end = (0..<maxShared - start).prefix { index in
            lists.allSatisfy { $0[$0.count - 1 - index] == first[first.count - 1 - index] }
        }.count
        return (first.prefix(start) + ["..."] + first.suffix(end)).map(String.init)
    }
}
