import Foundation
import LabEngine
import LabFormat
import LabViews
import Testing

@testable import LabHosting

@Suite("Films of what happens while an input waits")
struct FilmTests {
    private static let labs = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent().appending(path: "labs")

    /// The labs of the project, as topic/name.md; in a debug build only quick ones.
    private static let names: [String] = {
        let found = FileManager.default.enumerator(atPath: labs.path)?.allObjects.compactMap { $0 as? String } ?? []
        let names = found.filter {
            $0.hasSuffix(".md") && !$0.hasPrefix("courses/") && !$0.hasSuffix("/enhancements.md")
        }.sorted()
        #if DEBUG
        return names.filter { $0.hasPrefix("scale-out/") }
        #else
        return names
        #endif
    }()

    /// A replay takes no pictures, and must reproduce every line.
    @Test("Taking them changes nothing in the journal", arguments: names)
    func watching(name: String) throws {
        let text = try String(contentsOf: Self.labs.appending(path: name), encoding: .utf8)
        let lab = try #require(parseLab(text: text, path: "labs/\(name)").lab)
        var plain = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann", practiceSeed: 7))
        var watched = plain
        var hasFilm = false
        for _ in plain.plan.steps {
            for move in plain.demonstration {
                guard let input = plain.input(for: move) else { continue }
                _ = plain.handle(input)
                let recorder = FilmRecorder(watched.state)
                _ = watched.handle(
                    input, spectator: Spectator(seesTime: true) { if $0 == .second { recorder.note($1) } })
                hasFilm = recorder.film(of: 1, endingWith: watched.state) != nil || hasFilm
            }
            for input in [Input.check, .next] {
                _ = plain.handle(input)
                _ = watched.handle(input)
            }
        }
        #expect(plain.isFinished)
        #expect(plain.journal.lines == watched.journal.lines)
        if name == "scale-out/execute.md" { #expect(hasFilm) }
    }

    @Test("A short fault in a quiet cluster is in the film, at its time")
    func shortFault() throws {
        let lab = try #require(parseLab(text: Shop.text, path: "labs/sample/shop.md").lab)
        let workspace = Workspace(try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann")))
        #expect(try workspace.handling(TypedInput(.command("wait('20s')")), clock: nil).film == nil)
        let command = "wait('8s'); faults.kill('shard-01-b', '4s'); wait('12s')"
        let frames = try #require(try workspace.handling(TypedInput(.command(command)), clock: nil).film).frames
        let firstChange = try #require(frames.first { !$0.isLike(frames[0]) })
        #expect((8...10).contains(firstChange.time - frames[0].time))
    }

    @Test("There are labs to try it with")
    func some() {
        #expect(Self.names.count >= 3)
    }
}
