import Foundation
import Scenes
import SimKernel
import TestSupport
import Testing

@testable import LabViews

@Suite struct DiagramTests {
    private func expectGolden(_ drawing: RenderedScene, named name: String) throws {
        #expect(drawing.layoutProblems == [])
        try Golden.expect(drawing.markup.source.replacing("><", with: ">\n<") + "\n", named: name)
    }

    private func plan(_ root: PlanPicture.Stage) -> RenderedScene {
        PlanPicture(namespace: "shop.orders", root: root).rendered(title: "Plan")
    }

    @Test func drawsAPlan() throws {
        let index = PlanPicture.Stage(name: "IXSCAN", details: ["a_1", "a [5, 5]"], returned: 2, keys: 2)
        let shards: [PlanPicture.Stage] = [
            .init(name: "FETCH", shard: "shard-01", returned: 2, documents: 2, inputs: [index]),
            .init(name: "COLLSCAN", shard: "shard-02", returned: 1, documents: 10),
        ]
        let drawing = plan(.init(name: "SHARD_MERGE", returned: 3, inputs: shards))
        #expect(drawing.texts.contains { $0.text == "shard-02: COLLSCAN (full scan)" })
        try expectGolden(drawing, named: "plan.svg")
    }

    @Test func largePlansAreBounded() {
        let scan = PlanPicture.Stage(name: "COLLSCAN")
        let deep = (0..<90).reduce(scan) { input, _ in .init(name: "FETCH", inputs: [input]) }
        #expect(plan(deep).layoutProblems == [])
        let wide = plan(.init(name: "SHARD_MERGE", inputs: Array(repeating: scan, count: 200)))
        #expect(wide.layoutProblems == [])
        #expect(wide.texts.last?.text == "81 more stages not shown.")
    }

    @Test func drawsATimeline() throws {
        let phases: [TimelinePicture.Bar.Phase] = [
            .init(name: "cloning", end: 80), .init(name: "critical section", end: 90, isCritical: true),
        ]
        let moves: [TimelinePicture.Bar] = [
            .init(start: 20, end: 110, text: "[MinKey, 500)", phases: phases),
            .init(start: 130, end: 140, text: "[500, MaxKey)", hasFailed: true),
        ]
        let lanes: [TimelinePicture.Lane] = [
            .init(.migrations, "shard-01 to shard-02", bars: moves),
            .init(
                .elections, "shard-01", bars: [.init(start: 60, end: 71.5, text: "no primary for 11.5 s")],
                marks: [.init(time: 71.5, kind: .elected, text: "shard-01-b is primary in term 2")]),
            .init(.faults, "kill shard-01-a", bars: [.init(start: 60, end: nil, text: "kill shard-01-a")]),
        ]
        try expectGolden(TimelinePicture(lanes: lanes, now: 180).rendered(), named: "timeline.svg")
        #expect(TimelinePicture(lanes: [], now: 100).rendered().texts.last?.text == TimelineText.nothing)
    }

    /// With 1 to 1,000 events, some simultaneous, nothing is clipped or overlaps, and omitted events are counted.
    @Test(arguments: [1, 5, 60, 500, 1_000])
    func readableWithFewAndMany(events: Int) {
        var generator = Generator(seed: UInt64(events))
        var lanes: [TimelinePicture.Lane] = []
        for number in 0..<events {
            let start = Double(generator.below(4_000))
            let end = generator.below(5) == 0 ? nil : start + Double(generator.below(300))
            let group = TimelinePicture.Group.allCases[Int(generator.below(4))]
            let name = "lane with a rather long name \(generator.below(20))"
            let place = lanes.firstIndex { $0.group == group && $0.name == name } ?? lanes.count
            if place == lanes.count { lanes.append(.init(group, name)) }
            if group == .elections, generator.below(3) > 0 {
                let kind = TimelinePicture.Mark.Kind.allCases[Int(generator.below(5))]
                lanes[place].marks.append(.init(time: start, kind: kind, text: "event \(number)"))
            } else {
                lanes[place].bars.append(
                    .init(start: start, end: end, text: "event \(number)", hasFailed: generator.below(4) == 0))
            }
        }
        for place in lanes.indices {
            lanes[place].bars.sort { $0.start < $1.start }
            lanes[place].marks.sort { $0.time < $1.time }
        }
        let picture = TimelinePicture(lanes: lanes, now: 4_300)
        let shown = picture.lanes.reduce(0) { $0 + $1.bars.count + $1.marks.count }
        #expect(shown + picture.omittedCount == events)
        #expect(shown <= TimelinePicture.maxItems)
        #expect(picture.lanes.count <= 4 * TimelinePicture.maxLanes)
        let drawing = picture.rendered()
        #expect(drawing.layoutProblems.prefix(3) == [])
        #expect(drawing.texts.contains { $0.text == picture.omissionNote } == (picture.omittedCount > 0))
        for width in [40, 80, 200] {
            let lines = TimelineText.lines(picture, on: Surface(width: width))
            #expect(lines.allSatisfy { TextWidth.of($0) <= width })
            #expect(lines.count < 100)
        }
    }

    @Test func namesStayText() {
        let name = "</text><script>alert(1)</script>&\u{1B}[2J\u{202E}"
        let lane = TimelinePicture.Lane(.faults, name, bars: [.init(start: 1, end: 2, text: name)])
        let drawings = [
            TimelinePicture(lanes: [lane], now: 3).rendered(title: name),
            PlanPicture(namespace: name, root: .init(name: name, details: [name])).rendered(title: name),
        ]
        for file in drawings.map(\.file) {
            #expect(!file.contains("<script"))
            #expect(!file.unicodeScalars.contains("\u{1B}"))
            #expect(file.contains("&lt;script"))
        }
    }
}
