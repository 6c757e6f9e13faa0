import LabEngine
import LabScenes
import LabViews
import Scenes

/// The text of a step's scene, and whether the learner has seen it.
struct SceneWatch {
    private(set) var lines: [String] = []
    var isSeen = true

    /// Returns whether the text has changed. A scene that the lab does not name is only drawn if `isWatched`.
    mutating func update(_ session: Session, on surface: Surface, isWatched: Bool) -> Bool {
        let old = lines
        lines = []
        if session.step.showsScene, isWatched || session.step.scene != nil {
            lines = [""] + Stage(session, quantities: []).scene.lines(on: surface).flatMap { surface.sentence($0) }
        }
        if lines != old { isSeen = lines.isEmpty }
        return lines != old && !lines.isEmpty
    }
}
