import CloudPlatform
import LabFormat
import LabSandbox
import ShardCluster

/// The files of `file` blocks. They affect no verdict, and are not in the journal.
extension Session {
    /// The current step's files as they are now. An exam must not show them.
    package var files: [StepFile] {
        guard !step.files.isEmpty else { return [] }
        let reason = openPrediction == nil ? reasonToHideCase : "Make your prediction to see this file."
        return step.files.map { block in file(block, content: reason.map { .absent(reason: $0) } ?? content(of: block))
        }
    }

    /// A step's files as they were at its last passing check; empty if it has not passed. An exam must not show them.
    package func passedFiles(ofStep number: Int) -> [StepFile] {
        (records[number: number]?.files ?? []).map { file in reasonToHideCase.map(file.withheld) ?? file }
    }

    /// The current step's files, even if the learner may not see them yet.
    package var unhiddenFiles: [StepFile] { step.files.map { file($0, content: content(of: $0)) } }

    /// A template can read what the learner's shell hides.
    private var reasonToHideCase: String? {
        guard plan.lab.hidesCases, !knowsCause, passedSteps < plan.steps.count else { return nil }
        return "This file is available once you have found the cause."
    }

    private func file(_ block: FileBlock, content: StepFile.Content) -> StepFile {
        StepFile(
            name: block.name, run: block.run.map(plan.replaced), tested: block.tested.map(plan.replaced),
            content: content, line: block.line)
    }

    private func content(of block: FileBlock) -> StepFile.Content {
        guard let template = block.template else {
            let path = HostPath(block.name, on: ServerRegistry.localhost, from: HostPath.home)
            let text = state.sandbox.platform.text(ofFile: block.name) ?? state.sandbox.cluster.servers.text(at: path)
            return text.map { .text([StepFile.Piece(text: $0)]) }
                ?? .absent(reason: "Your sandbox has no file `\(block.name)`.")
        }
        let content = TemplateRun(parts: template, values: plan.values, line: block.line).content(evaluator)
        guard case .text(var pieces) = content else { return content }
        let hasInterpreter = pieces.first?.text.hasPrefix("#!") == true
        let place = hasInterpreter ? pieces.firstIndex { $0.text.hasSuffix("\n") }.map { $0 + 1 } : nil
        var header = plan.replaced(block.header)
        var seen: Set<String> = []
        for piece in pieces where piece.isChanged && seen.insert(piece.text).inserted {
            guard let mark = block.commentMark else {
                return .absent(reason: "A value of your sandbox cannot be written into this file unchanged.")
            }
            header += "\(mark) Correct this value below, which was changed to fit the file: \(piece.text)\n"
        }
        pieces.insert(StepFile.Piece(text: header), at: place ?? 0)
        return .text(pieces)
    }
}

extension FileBlock {
    /// Nil for a format without line comments.
    fileprivate var commentMark: String? {
        switch FileName.language(of: name) {
        case "js", "mjs", "ts", "go", "java", "c", "rs", "swift": "//"
        case "sql", "lua": "--"
        case "json", "csv", "xml", "html": nil
        default: "#"
        }
    }

    /// Comments that say where the template was tested, and how to run the file.
    fileprivate var header: String {
        guard let mark = commentMark else { return "" }
        let note =
            tested.map { "Template tested with \($0)." } ?? "This template has not been tested on the real program."
        return "\(mark) \(note)\n" + (run.map { "\(mark) Run it with: \($0)\n" } ?? "")
    }
}
