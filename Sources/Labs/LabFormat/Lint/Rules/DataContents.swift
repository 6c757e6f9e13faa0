import DataFiles

/// Checks that every data file can be converted to documents. Diagnostics point into the file.
enum DataContents: LabRule {
    static func check(_ linted: LintedLab) {
        var documents = 0
        for entry in linted.lab.allData {
            guard let result = entry.file.content?.dataSet(entry.options) else { continue }
            func report(_ problem: DataProblem, _ rule: Rule) {
                let path = entry.file.path(besideLab: linted.lab.path)
                linted.findings.add(.at(problem.line ?? 1, 1, path, problem.message, problem.remedy, rule))
            }
            switch result {
            case .failure(let problem): report(problem, .dataContent)
            case .success(let data):
                for warning in data.warnings { report(warning, .dataUnusual) }
                documents += data.documents.count
                checkSample(data, of: entry, linted)
            }
            guard documents <= DataSet.maxDocuments else {
                return linted.findings.report(
                    .dataFile, at: entry.position,
                    "The lab's files exceed the limit of \(DataSet.maxDocuments) documents in total",
                    "Use a sample of the data")
            }
        }
    }

    /// A query sees only the sample, so its results and costs would contradict the collection's statistics.
    private static func checkSample(_ data: DataSet, of entry: DataEntry, _ linted: LintedLab) {
        guard let size = entry.sizeBytes else { return }
        do { try data.check(standingFor: size) } catch {
            linted.findings.report(.dataFile, at: entry.position, error.message, error.remedy)
        }
        let name = entry.into.drop { $0 != "." }.dropFirst()
        let uses = [".\(name).", "\"\(name)\"", "'\(name)'"]
        for exercise in linted.lab.steps.flatMap(\.exercises) where exercise.test == nil {
            let code = exercise.answers.map(\.fragment.filled).joined()
            guard uses.contains(where: { code.contains($0) }) else { continue }
            linted.findings.report(
                .blockPlace, atLine: exercise.line,
                "A query exercise cannot use `\(entry.into)`, because queries see only its sample",
                "Remove `size`, or load the file into another collection for the exercise")
        }
    }
}

extension LintedLab {
    /// Runs `check` with the source that a block's code is in: the lab, or the block's script.
    func withSource(of block: ShellBlock, _ check: (LintedLab) -> Void) {
        guard let file = block.script?.file else { return check(self) }
        var inScript = self
        let source = LabSource(path: file.path(besideLab: lab.path), bytes: Array(block.fragment.filled.utf8))
        inScript.findings = Findings(source: source)
        check(inScript)
        for diagnostic in inScript.findings.diagnostics { findings.add(diagnostic) }
    }
}

extension Rule {
    static let dataFile = Rule(
        "data-file", at: "the path", "A data file or script that is missing, too large or not a supported format.")
    static let dataContent = Rule(
        "data-content", at: "the line of the data file", "A row or value that is invalid or ambiguous.")
    static let dataUnusual = Rule(
        "data-unusual", at: "the line of the data file", "A row or value that is loaded, but is unlike the others.",
        severity: .warning)
    static let compose: Rule = Rule(
        "compose", at: "the path",
        "A service, key or mount of a Compose file that is left out.",
        severity: .warning)
    package static let unusedVariable = Rule(
        "unused-variable", at: "the path",
        "A variable in `.env` or an `env_file` that no simulated service reads. It may be a secret, so `pack` refuses it.",
        severity: .warning)

    static let dataRules = [dataFile, dataContent, dataUnusual, compose, unusedVariable]
}
