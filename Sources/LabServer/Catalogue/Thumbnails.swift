import LabEngine
import LabFormat
import LabHosting
import LabScenes
import Scenes
import Synchronization

/// The catalogue's pictures. Each edition of a lab is played once, when its picture is first requested.
final class Thumbnails: Sendable {
    private struct Entry {
        let lab: Lab
        let picture: Task<ScenePicture, Never>
    }

    private struct State {
        /// By the lab's id, so an edit replaces the lab's entry.
        var entries: [String: Entry] = [:]
        /// The end of the queue. Labs are played one at a time, which bounds the memory and CPU that they take.
        var last: Task<ScenePicture, Never>?
    }

    static let fileName = "thumbnail.svg"

    /// With such a short time slice, the thread drops to a low priority at once, and learners' inputs go first.
    private let pool = FairPool(width: 1, timeSlice: .milliseconds(10))
    private let state = Mutex(State())

    func picture(of lab: Lab) async -> ScenePicture {
        let task = state.withLock { state -> Task<ScenePicture, Never> in
            if let entry = state.entries[lab.id], entry.lab == lab { return entry.picture }
            let task = Task { [pool, previous = state.last] in
                _ = await previous?.value
                return await pool.run(for: "") { Self.draw(lab) }
            }
            state.entries[lab.id] = Entry(lab: lab, picture: task)
            state.last = task
            return task
        }
        return await task.value
    }

    /// The scene after the solution of the first step that shows the lab's main scene.
    private static func draw(_ lab: Lab) -> ScenePicture {
        let identity = SessionIdentity(lab: lab.id, learner: SessionIdentity.unnamed, practiceSeed: 1)
        guard var session = try? Session(lab, identity: identity, mode: LabAddress(lab, in: nil).mode),
            (try? session.solveSteps(before: step(in: session.plan))) != nil
        else { return .neutral }
        for move in session.demonstration {
            if let input = session.input(for: move) { _ = session.handle(input) }
        }
        guard !SceneRegistry.available(in: session.state.sandbox).isEmpty else { return .neutral }
        var options = RenderOptions()
        options.showsText = false
        return ScenePicture(RenderedScene(Stage(session, verdicts: []).scene, options: options).file)
    }

    private static func step(in plan: LabPlan) -> Int {
        plan.steps.first { $0.scene == plan.lab.scene?.name && !$0.isReading }?.number ?? 1
    }
}
