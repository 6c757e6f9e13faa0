package import LabFormat
import LabShell

/// What a step's `wait` and `reveal` mean in the current state.
extension Session {
    /// The input for a command that the learner has chosen in the scene. If the command fails, no time passes.
    package func sceneAction(_ code: String) -> String {
        guard let wait = step.waitCommand, Self.needsWait(code) else { return code }
        return "\(code); \(wait)"
    }

    /// Whether the learner's last change was a command of their own, whose effect takes the step's `wait` to show.
    package var isWaitDue: Bool {
        guard step.wait != nil, state.hasOwnWrites, let last = undoHistory.lastInput else { return false }
        return Self.needsWait(last) && !step.commands.contains { $0.text(entered: state.entered) == last }
    }

    private static func needsWait(_ code: String) -> Bool {
        !code.callsWait && MethodHelp.words(in: code).contains(where: \.mayWrite)
    }

    /// The commands of this step that were typed or chosen in the scene, without the wait that the scene appends.
    package var typedCommands: [String] {
        let suffix = step.waitCommand.map { "; " + $0 } ?? ""
        return journal.lines.reversed().prefix { $0.record.step == stepNumber }.compactMap { line in
            guard case .command(let text) = line.input, line.record.refused != true else { return nil }
            return text.hasSuffix(suffix) ? String(text.dropLast(suffix.count)) : text
        }
    }

    /// The picture that is in the scene's place now.
    package var sceneReplacement: ViewBlock? {
        let hasWritten = state.hasOwnWrites || state.shell.calls.writes != stepStart.shell.calls.writes
        return step.reveals(.scene) && hasWritten ? nil : step.sceneReplacement
    }
}

extension StepPlan {
    package var waitCommand: String? { wait.map { "wait(\"\($0)\")" } }

    package func reveals(_ part: Reveal) -> Bool { revealed.contains(part.rawValue) }
}

extension String {
    package var callsWait: Bool { hasName("wait") || hasName("waitUntil") }
}
