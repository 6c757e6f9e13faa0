import BSON
import LabViews
import Testing

@testable import Scenes

@Suite struct TimeChartTests {
    /// A value every ten seconds.
    private static func line(_ values: [Double], name: String = "") -> ChartData.Line {
        ChartData.Line(name: name, points: values.enumerated().map { .init(x: 10 * Double($0), y: $1) })
    }

    private static func data(_ lines: [ChartData.Line], goal: ChartData.Goal.Side? = nil) -> ChartData {
        var data = ChartData(title: "Latency", axis: .time, lines: lines)
        data.unit = "ms"
        data.goal = goal.map { ChartData.Goal(30, side: $0) }
        return data
    }

    @Test(arguments: [
        ([10.0, 20, 25], ChartData.Goal.Side?.some(.atMost), "Latency: 25 ms, never above the goal of 30 ms."),
        ([10, 50, 60], .atMost, "Latency: 60 ms, above the goal of 30 ms since 0:00:10."),
        ([10, 50, 20], .atMost, "Latency: 20 ms, no longer above the goal of 30 ms since 0:00:20."),
        ([40, 30, 20], .atLeast, "Latency: 20 ms, below the goal of 30 ms since 0:00:20."),
        ([10, 50, 20], nil, "Latency: up from 10 ms to 20 ms, with a peak of 50 ms at 0:00:10."),
        (
            [50, 50, 10, 60], .atMost,
            "Latency: 60 ms, above the goal of 30 ms since 0:00:30, and for 20 s before that."
        ),
        ([105, 0, 112, 109], nil, "Latency: up from 105 ms to 109 ms, with a low of 0 at 0:00:10."),
        ([10, 10], nil, "Latency: steady at 10 ms."), ([], .atMost, "No data yet."),
    ])
    func saysWhatHappenedAndIsRedOnlyForAMiss(values: [Double], goal: ChartData.Goal.Side?, sentence: String) {
        let chart = TimeChart(Self.data([Self.line(values)], goal: goal), size: .card)
        #expect(chart.sentence == sentence)
        #expect(chart.markup().source.contains("class=\"missed\"") == sentence.contains("since"))
    }

    @Test func aPlaybackSaysThatItsValueIsTheLastOne() {
        let chart = TimeChart(Self.data([Self.line([10, 50, 60])], goal: .atMost), size: .strip)
        #expect(chart.sentence == "Latency: 60 ms at the end, above the goal of 30 ms since 0:00:10.")
    }

    @Test(
        arguments: [
            ([], false), ([8, 8], false), ([20, 20.1], false), ([50, 50], false), ([10, 20], true),
            ([29.8, 30.6], true),
        ] as [([Double], Bool)])
    func onlyAChangeIsWorthAChart(values: [Double], hasChange: Bool) {
        #expect(TimeChart(Self.data([Self.line(values)], goal: .atMost), size: .strip).hasChange == hasChange)
    }

    @Test(arguments: [
        (["18 h", "24 h", "3 h"], ["3 h", "18 h", "24 h"]), (["1.25 s", "1.5 s"], ["1.25 s", "1.5 s"]),
        (["b", "a"], ["b", "a"]),
    ])
    func barsInTheOrderOfTextAreSortedByTheirNumbers(given: [String], shown: [String]) {
        let points = given.map { BSONValue.document(["x": .string($0), "y": .double(1)]) }
        #expect(ChartData(chart: ["points": .array(points)], epochMs: 0).axis == .names(shown))
    }

    @Test func theTablesHavePeaksCrossingsAndMarkers() {
        var data = Self.data([Self.line([10, 50, 20, 40], name: "a")], goal: .atMost)
        data.marks = [
            .init(time: 15, text: "stop", kind: .command, detail: "load.stop()"), .init(time: 99, text: "late"),
        ]
        let rows = TimeChart(data, size: .card).tables.map(\.table.rows)
        #expect(rows[0] == [["a", "10 ms at 0:00:00", "10 ms at 0:00:00", "50 ms at 0:00:10", "40 ms at 0:00:30"]])
        #expect(rows[1] == [["a", "0:00:10", "0:00:20"], ["a", "0:00:30", "the end"]])
        #expect(rows[2] == [["0:00:15", "command", "load.stop()"]])
    }

    @Test(
        arguments: [([1], [0, 1, 2]), ([1, 2], [1, 2]), ([0, 0.5], [0, 0.1, 0.2, 0.3, 0.4, 0.5])]
            as [([Double], [Double])])
    func wholeNumbersHaveNoTicksBetweenThem(values: [Double], ticks: [Double]) {
        let line = ChartData.Line(name: "", points: values.map { ChartData.Point(x: $0, y: 1) })
        let axis = ChartData(title: "T", axis: .number, lines: [line]).horizontalAxis
        #expect(axis.ticks(steps: 6).map(axis.label) == ticks.map(axis.label))
    }

    @Test func aPauseIsAGapAndASinglePointIsADot() throws {
        let points = [0, 5, 10, 16, 20, 600, 605, 611, 2_000].map { ChartData.Point(x: $0, y: 6) }
        let source = TimeChart(Self.data([.init(name: "", points: points)]), size: .panel).markup().source
        #expect(try #require(source.firstMatch(of: /class="plot-line.*?d="(.*?)"/)).1.count { $0 == "M" } == 3)
        #expect(try #require(source.firstMatch(of: /class="dots.*?d="(.*?)"/)).1.count { $0 == "M" } == 1)
    }

    @Test(arguments: ChartData.Form.allCases)
    func aCrowdedChartStaysReadableAndSaysWhatItLeavesOut(form: ChartData.Form) {
        let name = "<b>" + String(repeating: "x", count: 1_000)
        let lines = (0..<30).map { index in
            Self.line((0..<400).map { index == 17 ? 1e9 : Double($0 % 7) }, name: "\(index)\(name)")
        }
        var data = ChartData(title: name, form: form, axis: .time, lines: lines)
        data.marks = (0..<200).map { .init(time: 20 * Double($0), text: name, kind: .command) }
        data.marks.append(.init(time: 3_000, text: "shard-04 added"))
        let chart = TimeChart(data, size: .card)
        #expect(layoutProblems(of: ChartScene(data)) == [])
        #expect(RenderedScene(ChartScene(data)).texts.contains { $0.text == "shard-04 added" })
        #expect(chart.named.contains { $0.line.name.hasPrefix("17") })
        #expect(
            chart.notes == [
                "Showing 20 of 30 series.", "The 8 that differ most are named.", "140 earlier markers are left out.",
            ])
        #expect(chart.markup().utf8.count < 150_000)
        #expect(!chart.markup().source.contains("<b>x"))
    }

    @Test(arguments: [[1e17], [1, 1.000_000_000_000_000_2], [-1e300, 1e300], [.leastNonzeroMagnitude, 0]])
    func everyNumberHasAChart(numbers: [Double]) {
        for axis in [ChartData.Axis.number, .time] {
            let line = ChartData.Line(name: "", points: numbers.map { .init(x: $0, y: $0) })
            let chart = TimeChart(ChartData(title: "x", axis: axis, lines: [line]), size: .card)
            #expect(chart.markup().source.contains(/class="plot-line k-accent" d="M[\d.]+,[\d.]+/))
        }
    }

    /// No data, one point, and lines of very different size.
    @Test(
        arguments: [[[]], [[5]], [[0.001, 0.002], [1e9, 2e9]]] as [[[Double]]],
        [TimeChart.Size.strip, .panel, .card, .stage])
    func sparseAndUnequalDataIsReadable(values: [[Double]], size: TimeChart.Size) {
        let data = Self.data(zip(values, ["a", "b"]).map(Self.line), goal: .atMost)
        let chart = TimeChart(data, size: size)
        #expect(layoutProblems(of: ChartScene(data)) == [])
        #expect(chart.markup().source.contains("No data yet") == values[0].isEmpty)
        #expect(chart.markup().source.contains("class=\"dots") || values[0].count != 1)
        #expect(chart.tables.first?.table.rows.count ?? 0 == values.count { !$0.isEmpty })
    }

    @Test(arguments: [
        (900.0, ["You: configure app/db timeout: 1s", "You: addShard shard-03", "shard-03 added"]),
        (340.0, ["You: configure app/db", "You: addShard", "shard-03 added"]),
        (220.0, ["You: 2 commands", "shard-03 added"]),
    ])
    func crowdedMarkersLoseWholeWords(width: Double, names: [String]) {
        let marks: [ChartData.Mark] = [
            .init(time: 20, text: "configure app/db timeout: 1s", kind: .command),
            .init(time: 50, text: "addShard shard-03", kind: .command), .init(time: 60, text: "shard-03 added"),
        ]
        #expect(Self.names(of: marks, width: width) == names)
    }

    @Test(arguments: [
        (["kill a", "kill b", "kill c"], ChartData.Mark.Kind.command, 100.0, "You: kill (3\u{D7})"),
        (["shard-03 added", "shard-04 added"], .event, 175.0, "shard-03 added and 1 more"),
        (["db down", "db up", "web down"], .event, 100.0, "db down +2"),
        (["after 3 min", "after 5 min"], .passed, 100.0, "2 passed"),
    ])
    func mergedMarkersSayWhatTheyStandFor(texts: [String], kind: ChartData.Mark.Kind, width: Double, name: String) {
        #expect(Self.names(of: texts.map { ChartData.Mark(time: 50, text: $0, kind: kind) }, width: width) == [name])
    }

    private static func names(of marks: [ChartData.Mark], width: Double) -> [String] {
        let axis = ChartAxis(0...100)
        let row = MarkerRow(marks, axis: axis, plotWidth: width, room: 0...width)
        return row.labels(edge: 0, offset: 0, axis: axis).map(\.text)
    }

    @Test func labelsMoveOnlyAsFarAsTheyMust() {
        #expect(ChartLabel.spread([(0, 10), (50, 10), (50, 10), (80, 10)], in: 0...100) == [5, 45, 55, 80])
    }
}
