import BSON
import LabSandbox
import LabServer
import LabViews
import Scenes
import SimKernel
import Synchronization

/// Every scene that has something to show, and the latest events. Its script loads it again twice a second.
struct LivePage {
    let sandbox: Sandbox
    let connectionString: String
    let events: [LiveEvents.Entry]
    let sceneLayout: SceneLayout
    /// The subject that the visitor has chosen for a kind of scene.
    let choice: (String) -> String?

    /// These come first, so that they stay in place when other scenes appear.
    private static let leading: [String] = [ShardsScene.kind, ReplicasScene.kind]

    func markup() -> String {
        let available: [any Scene.Type] = SceneRegistry.available(in: sandbox)
        let scenes: [any Scene.Type] =
            available.filter { Self.leading.contains($0.kind) } + available.filter { !Self.leading.contains($0.kind) }
        return PageFrame.page(
            "Sandbox", style: "live-sandbox",
            head: """
                <link rel="stylesheet" href="\(url: PageFiles.address("live-sandbox.css"))">
                <script type="module" src="\(url: PageFiles.address("live-sandbox.js"))"></script>
                <noscript><meta http-equiv="refresh" content="5"></noscript>
                """,
            """
            <header class="bar">
              <span class="logo">\(Logo.picture) ShardLab</span>
              <h1>Sandbox</h1>
              <code id="uri" translate="no">\(connectionString)</code>
              <p id="connection" class="tag bad end" role="status"></p>
              <span id="date" translate="no">\(Self.dateText(sandbox.now).replacing("T", with: " ")) UTC</span>
              <button id="pause" class="small" hidden>Pause updates</button>
            </header>
            <main id="content">
              <div id="scenes" translate="no">\(scenes.map(card))</div>
              \(eventList)
            </main>
            """)
    }

    private func card(_ type: any Scene.Type) -> Markup {
        let subjects: [String] = Self.choices(of: type, in: sandbox)
        let chosen: String? = choice(type.kind).flatMap { subjects.contains($0) ? $0 : nil }
        let scene: any Scene = type.init(sandbox, focus: chosen.map { Focus([$0]) } ?? .everything)
        var options = RenderOptions(layout: sceneLayout)
        options.idPrefix = type.kind
        return """
            <section id="scene-\(type.kind)" class="card">
              <div class="heading">
                <h2>\(type.title)</h2>
                <p>\(scene.caption)</p>
                \(if: subjects.count > 1, chooser(type, subjects, chosen))
              </div>
              <div class="scene-box">\(RenderedScene(scene, options: options).markup)</div>
              <details><summary>Table</summary><div class="wide" tabindex="0">\(scene.tableMarkup)</div></details>
            </section>
            """
    }

    /// The selectable subjects: collections for the shards scene, which always draws all shards, and replica sets for
    /// the replicas scene.
    private static func choices(of type: any Scene.Type, in sandbox: Sandbox) -> [String] {
        switch type.kind {
        case ShardsScene.kind: type.subjects(in: sandbox).filter { $0.contains(".") }
        case ReplicasScene.kind: type.subjects(in: sandbox)
        default: []
        }
    }

    private func chooser(_ type: any Scene.Type, _ subjects: [String], _ chosen: String?) -> Markup {
        let options: [Markup] = subjects.map { .option($0, value: $0, isSelected: $0 == chosen) }
        return """
            <select name="\(type.kind)" aria-label="Subject of the scene \(type.title)">
              <option value="">Latest activity</option>\(options)
            </select>
            """
    }

    private var eventList: Markup {
        let items: [Markup] = events.map { entry in
            """
            <li id="event-\(entry.number)"\(class: entry.event.isFailure ? "failure" : "")>
              <time>\(String(Self.dateText(entry.time).suffix(8)))</time> \(entry.event.sentence)
            </li>
            """
        }
        let hint: Markup = """
            <p class="dim">Migrations, elections and transactions appear here. To cause an election, run:</p>
            <pre><code translate="no">db.adminCommand({
              shardlab: "faults.kill",
              arguments: ["shard-01"]
            })</code></pre>
            """
        return """
            <section id="events" class="card" aria-labelledby="events-head" tabindex="0">
              <h2 id="events-head">Events</h2>
              \(items.isEmpty ? hint : "<ol role=\"list\">\(items)</ol>")
            </section>
            """
    }

    /// Such as `2026-01-01T09:30:00`.
    private static func dateText(_ time: Micros) -> String {
        String(CalendarTime.text(milliseconds: VirtualDate.ms(time))?.prefix(19) ?? "")
    }
}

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
