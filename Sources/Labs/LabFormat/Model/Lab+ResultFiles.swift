extension Lab {
    /// The files that given code or a test writes and the lab reads back, such as a test's verdict. Learners may not write them.
    ///
    /// A file that the lab's text, a shown command, a solution or an editor names is the learner's own.
    package var resultFiles: [String] {
        guard legacy.hasSafeGrading else { return [] }
        let given =
            steps.flatMap(\.given).map(\.fragment.filled) + steps.flatMap(\.exercises).compactMap(\.test?.text)
        let written = given.filter { $0.containsBytes(of: "files.write(") }.flatMap { code in
            code.matches(of: /files\.write\(\s*["'`]([^"'`()]+)["'`]\s*,/).map { String($0.1) }
        }
        guard !written.isEmpty else { return [] }
        let hidden =
            (setup + steps.flatMap(\.setup)).map(\.fragment.filled) + steps.flatMap(\.checks).map(\.source.text)
        let shown =
            (intro + steps.flatMap(\.nodes)).compactMap(\.learnersText) + steps.flatMap(\.solutions).map(\.source.text)
        return Set(written).sorted().filter { name in
            (hidden + given).contains { $0.reads(file: name) } && !shown.contains { $0.contains(name) }
        }
    }
}

extension LabNode {
    fileprivate var learnersText: String? {
        switch self {
        case .prose(let prose): prose.markdown
        case .shell(let block): block.fragment.filled
        case .exercise(let block): block.file
        case .fill(let block): block.file
        default: nil
        }
    }
}

extension String {
    fileprivate func reads(file name: String) -> Bool {
        "\"'`".contains { contains("files.read(\($0)\(name)\($0)") }
    }
}
