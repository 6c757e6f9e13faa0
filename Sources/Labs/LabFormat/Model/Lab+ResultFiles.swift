/// Result files are those in which given code may save something for the lab, such as a verdict. A file that the lab's
/// text, a shown command, a solution or an editor names is the learner's own.
extension Lab {
    /// Returns whether a name may be that of a result file. Nil if the lab has none.
    ///
    /// A computed name is not known until the code runs, so it may be any that is not the learner's.
    package func resultFileFilter(words: Substitution) -> (isComputed: Bool, includes: @Sendable (String) -> Bool)? {
        guard legacy.hasSafeGrading else { return nil }
        let code = givenCode.filter(\.writesFiles)
        let quoted = code.flatMap(\.quotedWrittenFiles)
        let calls = code.flatMap { $0.ranges(of: "files.write(") }
        let hasTemplate = quoted.contains { words.text($0).containsBytes(of: "${") }
        guard calls.count > quoted.count || hasTemplate else {
            let names = Set(withoutLearnersFiles(quoted).map(words.text))
            if names.isEmpty { return nil }
            return (false, { names.contains($0) })
        }
        let texts = learnersTexts.map(words.text)
        return (true, { name in !texts.contains { $0.contains(name) } })
    }

    /// The result files that the lab both writes and reads with the name in quotes, which are part of the edition.
    package var resultFiles: [String] {
        guard legacy.hasSafeGrading else { return [] }
        let given = givenCode + steps.flatMap(\.exercises).compactMap(\.test?.text)
        let written = withoutLearnersFiles(given.flatMap(\.quotedWrittenFiles))
        guard !written.isEmpty else { return [] }
        let hidden =
            (setup + steps.flatMap(\.setup)).map(\.fragment.filled) + steps.flatMap(\.checks).map(\.source.text)
        return written.filter { name in (hidden + given).contains { $0.reads(file: name) } }
    }

    private var givenCode: [String] { steps.flatMap(\.given).map(\.fragment.filled) }

    private var learnersTexts: [String] {
        (intro + steps.flatMap(\.nodes)).compactMap(\.learnersText) + steps.flatMap(\.solutions).map(\.source.text)
    }

    private func withoutLearnersFiles(_ names: [String]) -> [String] {
        guard !names.isEmpty else { return [] }
        let texts = learnersTexts
        return Set(names).sorted().filter { name in !texts.contains { $0.contains(name) } }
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
    fileprivate var writesFiles: Bool { containsBytes(of: "files.write(") }

    /// The name in each call of `files.write` that has it in quotes.
    fileprivate var quotedWrittenFiles: [String] {
        guard writesFiles else { return [] }
        return matches(of: /files\.write\(\s*["'`]([^"'`()]+)["'`]\s*,/).map { String($0.1) }
    }

    fileprivate func reads(file name: String) -> Bool {
        "\"'`".contains { contains("files.read(\($0)\(name)\($0)") }
    }
}
