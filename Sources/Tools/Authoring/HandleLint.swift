import LabFormat
import LabScenes
import Scenes
import Wording

/// Finds the handles that the scenes of their steps cannot draw.
enum HandleLint {
    static func diagnostics(of lab: Lab) -> [Diagnostic] {
        lab.steps.flatMap { step in
            (step.controls?.controls ?? []).compactMap { control -> Diagnostic? in
                guard let handle = control.handle, let (reason, remedy) = problem(with: handle, in: step, of: lab)
                else { return nil }
                return Diagnostic(
                    path: lab.path, line: handle.position.line, column: handle.position.column,
                    message: "The handle of `\(control.name)` cannot be drawn: \(reason)", remedy: remedy, rule: "value"
                )
            }
        }
    }

    private static func problem(with handle: Handle, in step: Step, of lab: Lab) -> (String, String)? {
        guard let name = (step.scene ?? lab.scene)?.name, let scene = SceneRegistry.scene(named: name) else {
            return ("its step names no scene", "Add `scene` to the step")
        }
        let kind = SceneHandle.Kind(handle)
        let possible = scene.handles(in: Focus(step.parts.map(\.name)))
        if possible.contains(kind) { return nil }
        let remedy =
            possible.isEmpty
            ? "Use the scene `scalers` or `load-test`, or `ring` with the part `timeline`"
            : "It has \(listed(possible.map(words(for:))))"
        return ("with these parts, the scene `\(name)` has no place for \(words(for: kind))", remedy)
    }

    private static func words(for kind: SceneHandle.Kind) -> String {
        switch kind {
        case .moment: "a moment"
        case .duration: "a duration"
        case .level(let measure): "a level on `\(measure)`"
        case .corner(let measure): "a corner on `\(measure)`"
        }
    }
}
