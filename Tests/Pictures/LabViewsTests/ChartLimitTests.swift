import BSON
import Testing

@testable import LabViews

/// A learner's chart is drawn again for every page, so its size must not depend on the learner's data.
@Suite("Limits of charts")
struct ChartLimitTests {
    private static let maxBytes = 200_000

    private func chart(type: String = "line", points: Int, series: (Int) -> String) -> ChartData {
        let points: [BSONValue] = (0..<points).map {
            ["x": .integer($0), "y": .integer($0 % 7), "series": .string(series($0))]
        }
        return ChartData(chart: ["title": "Many", "type": .string(type), "points": .array(points)], epochMs: 0)
    }

    @Test func onlyTheFirstSeriesAreShownAndTheChartSaysSo() {
        let data = chart(points: 2_000) { "series-\($0)." }
        #expect(data.lines.count == 2_000)
        let texts =
            [ChartSVG.document(data), ChartSVG.embedded(data, id: "a", width: 288).source]
            + [
                ChartText.lines(data, on: .plain), ChartText.lines(data, on: Surface(width: 80)),
                ChartText.table(data, on: .plain),
            ].map { $0.joined(separator: "\n") }
        for text in texts {
            #expect(text.contains("Showing 20 of 2,000 series."))
            #expect(!text.contains("series-20."))
        }
        #expect(texts[1].contains("series-19."))
        #expect(SVGPicture(texts[0]).texts.contains { $0.text == "Showing 20 of 2,000 series." })
        #expect(!ChartSVG.document(chart(points: 20) { "\($0)" }).contains("Showing"))
    }

    @Test func manyBarsAndLongNamesStaySmall() {
        let name = String(repeating: "x", count: 1_000)
        let data = chart(type: "bar", points: 10_000) { "\($0 % 20)\(name)" }
        #expect(ChartSVG.embedded(data, id: "a").utf8.count < Self.maxBytes)
    }

    @Test func aLineWithManyPausesStaysSmall() {
        let times = (0..<12_000).map { (index: Int) -> Int in index / 3 * 100 + index % 3 }
        let points = times.map { ChartData.Point(x: Double($0), y: 1) }
        let data = ChartData(title: "Bursts", axis: .time, lines: [.init(name: "", points: points)])
        #expect(ChartSVG.embedded(data, id: "a").utf8.count < Self.maxBytes)
    }
}
