import LabSandbox
import Scenes
import SimKernel
import Synchronization

/// The latest events of a running sandbox. They are found by comparing the scenes of successive requests.
final class LiveEvents: Sendable {
    struct Entry: Sendable {
        let number: Int
        let time: Micros
        let event: SceneEvent
    }

    private struct State {
        var scenes: [any Scene] = []
        /// Newest first.
        var entries: [Entry] = []
    }

    private let state = Mutex(State())

    private static let maxEntries: Int = 50

    /// Returns the events so far, newest first.
    func update(with sandbox: Sandbox) -> [Entry] {
        let scenes: [any Scene] = SceneRegistry.available(in: sandbox).map { $0.init(sandbox, focus: .everything) }
        return state.withLock { state in
            for scene in scenes {
                guard let earlier = state.scenes.first(where: { $0.kind == scene.kind }) else { continue }
                for event in scene.events(sinceAny: earlier).reversed() where event != state.entries.first?.event {
                    let number: Int = (state.entries.first?.number ?? 0) + 1
                    state.entries.insert(Entry(number: number, time: sandbox.now, event: event), at: 0)
                }
            }
            state.scenes = scenes
            state.entries = Array(state.entries.prefix(Self.maxEntries))
            return state.entries
        }
    }
}
