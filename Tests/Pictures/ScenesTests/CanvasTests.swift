import LabViews
import Testing

@testable import Scenes

@Suite struct CanvasTests {
    @Test func escapesNames() {
        var options = RenderOptions()
        options.isInteractive = true
        let canvas = Canvas(options)
        let name = "\"><script>\n"
        canvas.part(name, label: name, commands: [SceneCommand("Kill", "nodes.kill(\(name))")]) {
            canvas.text(name, at: Point(0, 10), maxWidth: 300)
        }
        #expect(!canvas.markup.source.contains("<script"))
        #expect(canvas.parts[0].commands[0].code == #"nodes.kill("\"><script>\u000a")"#)
    }

    @Test func longNamesKeepTheirEnd() {
        let shortened = TextStyle.bold.fitting(String(repeating: "W", count: 500) + "-17", in: 120)
        #expect(shortened.hasSuffix("-17") && shortened.contains("\u{2026}"))
        #expect(TextStyle.bold.width(of: shortened) <= 120)
    }

    @Test func idsAreUniqueAndIndependentOfOtherParts() {
        var ids = ElementIDs(prefix: "s")
        #expect([ids.push("web-1"), ids.make("box"), ids.make("box")] == ["s-web-1", "s-web-1-box", "s-web-1-box_1"])
        ids.pop()
        #expect(ids.make("box") == "s-box")
    }

    @Test func menusLeaveOutHiddenMethods() {
        var options = RenderOptions()
        options.hiddenMethods = ["sh.addShard"]
        let canvas = Canvas(options)
        let commands = [SceneCommand("Add", "sh.addShard(\("c"))"), SceneCommand("Status", "sh.status()")]
        canvas.part("slot", label: "Empty slot", commands: commands) {}
        #expect(canvas.parts[0].commands.map(\.title) == ["Status"])
    }

    @Test(arguments: [(0.0, 0.0, -100.0), (0.25, 100, 0), (0.5, 0, 100), (0.625, -70.7107, 70.7107)])
    func pointsOnACircle(turn: Double, x: Double, y: Double) {
        let point = Point(0, 0).onCircle(radius: 100, turn: turn)
        #expect(abs(point.x - x) < 0.001 && abs(point.y - y) < 0.001)
    }
}
