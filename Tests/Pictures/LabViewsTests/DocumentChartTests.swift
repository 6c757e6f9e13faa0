import BSON
import LabSandbox
import Testing

@testable import LabViews

@Suite struct DocumentChartTests {
    private let epoch: Int64 = 1_767_225_600_000

    @Test func metricSamplesBecomeOneLinePerShardInVirtualTime() {
        let samples: [BSONValue] = [
            .document(["ts": .date(epoch), "value": 3, "shard": "shard-01"]),
            .document(["ts": .date(epoch), "value": 1, "shard": "shard-02"]),
            .document(["ts": .date(epoch + 10_000), "value": 2.5, "shard": "shard-01"]),
            .document(["value": 2]),
        ]
        let data = ChartData(metric: "chunk_counts", title: "Chunks", samples: samples, epochMs: epoch, label: "shard")
        #expect(data.axis == .time)
        #expect(data.lines.map(\.name) == ["shard-01", "shard-02"])
        #expect(data.lines[0].points == [.init(x: 0, y: 3), .init(x: 10, y: 2.5)])
        #expect(data.label(x: 10) == "0:00:10")
    }

    @Test func chartDocumentsKeepTheirNamesInOrder() {
        let chart: BSONDocument = [
            "title": "Chunks", "type": "bar", "x": "shard", "y": "cnt",
            "points": [["x": "north", "y": 4], ["x": "shard-01", "y": 9], ["x": "north", "y": 5]],
        ]
        let data = ChartData(chart: chart, epochMs: epoch)
        #expect(data.form == .bar)
        #expect(data.axis == .names(["north", "shard-01"]))
        #expect(data.lines[0].points.map(\.x) == [0, 0, 1])
        #expect(data.xTitle == "shard" && data.yTitle == "cnt")
    }

    @Test(arguments: [
        (3.0, ["2025-03-01", "2025-03-01 01:00", "2025-03-01 02:00", "2025-03-01 03:00"]),
        (2_400.0, ["2025-03-01", "2025-04-01", "2025-05-01", "2025-06-01"]),
        (140_160.0, ["2030-01-01", "2035-01-01", "2040-01-01"]),
    ])
    func datesOfDocumentsAreLabelledAsDates(hours: Double, labels: [String]) {
        let first: Int64 = 1_740_787_200_000
        let last = first + Int64(hours * 3_600_000)
        let data = ChartData(
            chart: ["points": [["x": .date(first), "y": 1], ["x": .date(last), "y": 2]]], epochMs: epoch)
        #expect(data.horizontalAxis.ticks(steps: 4).map(data.horizontalAxis.label) == labels)
        #expect(ChartText.table(data, on: Surface()).joined().contains("2025-03-01"))
    }

    @Test func labelsTellNeighboursApart() {
        let levels: [BSONValue] = [["x": 2_021, "y": 1_000], ["x": 2_024, "y": 1_000.6]]
        let data = ChartData(chart: ["points": .array(levels)], epochMs: epoch)
        #expect(data.horizontalAxis.ticks(steps: 4).map(data.horizontalAxis.label) == ["2021", "2022", "2023", "2024"])
        #expect(data.figure(1_000.6) == "1000.6")
        let drawing = LineChart(data: data, surface: Surface(), height: 10).lines().joined()
        #expect(drawing.contains("1000.4"))
        #expect(drawing.contains("2022"))
        let small = ChartData(chart: ["points": [["x": 1, "y": 0.0004]]], epochMs: epoch)
        #expect(ChartText.table(small, on: Surface()).joined().contains("0.0004"))
    }

    /// If one value is a string, numbers are categories too, because an axis has only one kind of scale.
    @Test func numbersMixedWithNamesBecomeLabels() {
        let chart: BSONDocument = [
            "title": "c", "points": [["x": 1e300, "y": 1], ["x": 7, "y": 2], ["x": "north", "y": 3]],
        ]
        let data = ChartData(chart: chart, epochMs: epoch)
        #expect(data.lines[0].points.map(\.x) == [0, 1, 2])
        #expect([1, 2].map { data.label(x: $0) } == ["7", "north"])
    }

    @Test func hostileTitlesAreCleaned() {
        let data = ChartData(chart: ["title": "\u{1B}[2Jx", "points": []], epochMs: epoch)
        #expect(ChartText.lines(data, on: Surface()) == ["\\u001b[2Jx", "No data yet."])
    }

    @Test func drawsTheClusterOfASandbox() {
        var sandbox = Sandbox(SandboxConfiguration(shards: 2), seed: 1)
        let reply = sandbox.run(["shardCollection": "shop.orders", "key": ["customer": 1]], database: "admin")
        #expect(reply["ok"]?.double == 1)
        let picture = ClusterPicture(sandbox.cluster)
        #expect(picture.shards.map(\.name) == ["shard-01", "shard-02"])
        #expect(picture.collections.map(\.namespace) == ["shop.orders"])
        #expect(picture.collections[0].chunks.map(\.low) == ["MinKey"])
        #expect(picture.collections[0].chunks.map(\.high) == ["MaxKey"])
        let lines = ClusterText.lines(picture, on: .plain)
        #expect(lines.contains("From MinKey to MaxKey: \(picture.collections[0].chunks[0].shard), 1 chunk."))
        #expect(MigrationPicture.all(in: sandbox.cluster).isEmpty)
    }
}
