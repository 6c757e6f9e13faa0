import LabFormat
import LabSandbox
import LabShell
import ShellSyntax

/// Commands that run before the learner's first input, with their line in the lab.
package struct SetupBlock: Sendable, Hashable {
    package let source: String
    let line: Int
    /// The file that the commands come from.
    let script: AttachedFile?
    /// Whether it belongs to only some of the lab's cases.
    let isOfCase: Bool
    private let hasVariables: Bool

    private static let programs: SourceCache<Program?> = SourceCache()
    private static let names: SourceCache<Set<String>> = SourceCache()

    init(_ block: ShellBlock, words: Substitution) {
        (source, line, script) = (words.shell(block.fragment.filled), block.line, block.script?.file)
        isOfCase = !block.cases.isEmpty
        hasVariables = source != block.fragment.filled
    }

    var globalNames: Set<String> {
        Self.names.value(for: source) { (try? Parser.parse($0).get())?.globalNames ?? [] }
    }

    /// The syntax tree, if all attempts can share it. Where there are hosts, it depends on the shell's variables.
    func sharedProgram(for shell: Shell, on sandbox: Sandbox) -> Program? {
        guard !hasVariables, script == nil, !shell.takesCommandLines(on: sandbox) else { return nil }
        return Self.programs.value(for: source) { _ in try? shell.parse(source, for: sandbox).get() }
    }
}

/// One action that prepares a lab or a step.
enum SetupAction: Sendable, Hashable {
    case run(SetupBlock)
    /// `namespace` has its variables replaced.
    case load(DataEntry, namespace: String)

    /// Orders the actions as they run: the blocks marked `before-data`, the data files, the other blocks.
    static func plan(_ blocks: [ShellBlock], _ data: [DataEntry], words: Substitution) -> [SetupAction] {
        var actions: [SetupAction] = blocks.map { .run(SetupBlock($0, words: words)) }
        let loads: [SetupAction] = data.map { .load($0, namespace: words.text($0.into)) }
        actions.insert(contentsOf: loads, at: blocks.count(where: \.runsBeforeData))
        return actions
    }
}
