import LabViews
import Testing

@testable import Scenes

@Suite struct ChartSceneTests {
    private func playground(_ point: String, count: Int, options: String = "") throws -> Playground {
        var playground = Playground()
        try playground.run(
            """
            db.points.insertMany(Array.from({ length: \(count) }, (_, n) => (\(point))))
            const draw = options => charts.create({ title: "T", source: "shop.points", x: "x", y: "y", series: "s", ...options })
            draw({ \(options) })
            """)
        return playground
    }

    @Test func aLineHasItsNameAndUnitAndKeepsItsColour() throws {
        var playground = try playground(
            "{ x: n, y: n, s: n % 2 ? 'odd' : 'even' }", count: 4, options: "unit: 's', goal: 2.5")
        let both = playground.scene(ChartScene.self, parts: ["T"])
        #expect(Set(RenderedScene(both).texts.map(\.text)).isSuperset(of: ["odd: 3 s", "goal: 2.5 s", "even: 2 s"]))
        try playground.run("draw({ filter: { s: 'odd' } })")
        #expect(playground.scene(ChartScene.self, parts: ["T"]).chart.named.map(\.ink) == [both.chart.named[1].ink])
    }

    @Test func oneBarLeavesNoGapOnAPhone() throws {
        let playground = try playground("{ x: 'a', y: 1 }", count: 1, options: "type: 'stacked', goal: 1")
        let scene = playground.scene(ChartScene.self, parts: ["T"])
        #expect(
            RenderedScene(scene, options: RenderOptions(layout: .narrow)).markup.source.contains(
                #"viewBox="-4 -4 360 100""#))
        playground.expectUsable(scene)
    }

    @Test func aShareFillsItsPartOfTheWidth() throws {
        let playground = try playground("{ x: 'a', y: 0.5 }", count: 1, options: "type: 'stacked', unit: 'of 1'")
        let markup: String = RenderedScene(playground.scene(ChartScene.self, parts: ["T"])).markup.source
        #expect(markup.contains(#"width="329""#), "\(markup)")
    }

    @Test(arguments: ["line", "bar", "area", "stacked"]) func hundredsOfSeriesAreCut(type: String) throws {
        let playground = try playground("{ x: n % 20, y: n - 5, s: 'W' + n }", count: 300, options: "type: '\(type)'")
        let scene = playground.scene(ChartScene.self, parts: ["T"])
        #expect(scene.caption.contains("of 300 series"))
        playground.expectUsable(scene)
    }

    @Test(arguments: ["0", "1e300", "(n - 1) * 1e300", "n * 1e-320", "NaN"], ["line", "bar", "stacked"])
    func extremeValuesFit(value: String, type: String) throws {
        let playground = try playground("{ x: \(value), y: \(value) }", count: 3, options: "type: '\(type)', goal: 1")
        playground.expectUsable(playground.scene(ChartScene.self, parts: ["T"]))
    }

    @Test(arguments: [("deleteMany({})", "no document"), ("insertOne({ x: 1, y: 'a' })", "y must be a number")])
    func saysWhatIsWrongWithItsData(change: String, message: String) throws {
        var playground = try playground("{ x: n, y: n }", count: 2)
        try playground.run("db.points." + change)
        #expect(playground.scene(ChartScene.self, parts: ["T"]).problem?.contains(message) == true)
    }
}
