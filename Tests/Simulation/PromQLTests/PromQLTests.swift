import PromQL
import Testing

/// Tests/EndToEnd/lab_claims/test_promql.py compares with Prometheus 2. These tests cover where version 3 differs.
@Suite struct PromQLTests {
    /// A sample every 10 s from time 0; nil is a stale marker.
    private static func series(_ name: String, _ values: [Double?], _ labels: [(String, String)] = []) -> TimeSeries {
        let samples = values.enumerated().map { index, value in
            let time = Int64(index) * 10_000
            return value.map { TimeSeries.Sample(time: time, value: $0) } ?? TimeSeries.Sample(staleAt: time)
        }
        return TimeSeries(labels: LabelSet([("__name__", name)] + labels), samples: samples)
    }

    private static let recording: [TimeSeries] = [
        series("requests", [0, 10, 20, 30, 5, 15, 25], [("code", "200")]),
        series("requests", [0, 1, 2, 3, nil], [("code", "500")]),
        series("young", [nil, nil, nil, nil, 8, 18, 28]),
        series("note", [1], [("text", "a\nb")]),
        series("count", [7], [("text", "a,2024,b")]),
    ]

    private func result(_ text: String) throws(PromQLError) -> QueryResult {
        try QueryResult(of: try PromQLExpression(parsing: text), over: Self.recording, at: 60_000)
    }

    @Test(
        arguments: [
            ("min_over_time(requests{code='200'}[20s])", [15]), ("increase(young[1m])", [25]),
            ("note{text=~'a.b'}", [1]), ("note{text=~'a'}", []), ("requests", [25]), ("requests offset 30s", [30, 3]),
            ("requests offset -1h", []), ("vector(-2 ^ 2 + 2 ^ 3 ^ 2 % 010)", [-4]),
            ("count(count) + count(count offset 1m)", [2]), ("count{text=~'a,2024,b'}", [7]),
            (#"count{text=~`\Qa,\E\d+,b|\Q(?=\E`}"#, [7]), ("vector(-time() / 2)", [-30]),
        ] as [(String, [Double])])
    func evaluatesLikePrometheus3(text: String, expected: [Double]) throws {
        guard case .vector(let rows) = try result(text).value else {
            Issue.record("The result is not a vector.")
            return
        }
        #expect(rows.map(\.value) == expected)
    }

    @Test(arguments: [
        ("request", "Did you mean requests?"), ("requests{code='404'}", #"Its values are "200" and "500"."#),
        ("requests{status='500'}", "The labels are code."), ("requests{code='500'}", "no samples at this time"),
        ("rate(requests[5s])", "too few samples"), ("sum(requests) / requests", "different labels"),
        ("requests > 100", "comparison >"), ("histogram_quantile(0.9, sum(requests))", "needs the label le"),
        ("rate(requests{code='200'}[1m]) / rate(requests[1m])", "divided by itself"),
        ("sum(requests{status='500'}) or vector(0)", "The labels are code."),
        ("young or requests{status!='200'}", "No series has the label status"),
        ("young or histogram_quantile(0.9, young)", "needs the label le"), ("rate(young[1m])", "meant for counters"),
        ("histogram_quantile(95, young)", "run from 0 to 1"),
    ])
    func explainsAnEmptyOrMeaninglessResult(text: String, hint: String) throws {
        #expect(try result(text).hints.first?.contains(hint) == true)
    }

    @Test(arguments: [
        ("rate(requests)", 5, "as in requests[5m]"), ("rate(sum(requests)[5m])", 18, "rate of each series first"),
        ("sum(requests", 12, "Expected \")\""), ("requests{code=500}", 14, "in quotes"),
        ("requests > 5%", 13, "Write 5 % as 0.05"), ("topk(3, requests)", 0, "\"topk\" is valid PromQL"),
        ("deriv(requests[1m])", 0, "deriv is valid PromQL"), ("requests[5m:1m]", 11, "subquery is valid PromQL"),
        ("requests / on() group_left young", 16, "is valid PromQL"), ("requests[2y]", 9, "at most 365 days"),
        ("requests{code=~'(?!5).*'}", 15, "not valid RE2"), ("requests{code=~'a)(b'}", 15, "invalid"),
        ("requests{code=~'a{2,2024}'}", 15, "not valid RE2"), (#"requests{code=~`[\Qa\E]`}"#, 15, "not valid RE2"),
        ("max_over_time(sum(young)[5m:1m])", 24, "with a recording rule"), ("time() > 1", 7, "needs bool"),
        ("young >\u{A0}1", 7, "A no-break space"), ("sum rate(young[1m])", 4, "Expected \"(\""),
        ("young + on() {__name__=~'.+'}", 6, "Several series on the right"),
        (String(repeating: "(", count: 5_000), 100, "at most 100 selectors"),
    ])
    func reportsWhereAndWhatIsWrong(text: String, offset: Int, words: String) throws {
        let error = try #require(throws: PromQLError.self) { try result(text) }
        #expect(error.offset == offset)
        #expect("\(error.message) \(error.hint ?? "")".contains(words))
    }

    @Test func refusesAGraphOfTooManyValues() throws {
        let many = (0..<5_000).map { Self.series("up", [1], [("instance", String($0))]) }
        let error = try #require(throws: PromQLError.self) {
            try Graph(of: try PromQLExpression(parsing: "up"), over: many, on: TimeGrid(start: 0, count: 500))
        }
        #expect(error.message.contains("2,000,000 values"))
    }

    @Test(arguments: [(0, 1, 10_000), (20_000, 0, 30_000), (30_000, 0, nil)] as [(Int64, Int, Int64?)])
    func aRuleFiresOnceItHasHeldForLongEnough(holdMs: Int64, falsePages: Int, delayMs: Int64?) throws {
        let errors = Self.series("errors", [1, 0, 0, 1, 1, 1, 0])
        let rule = PrometheusRule(
            .alert(holdMs: holdMs), name: "Errors", expression: try PromQLExpression(parsing: "errors > 0.5"))
        let incident = RuleTest.Event(name: "outage", start: 20_000, end: 50_000, paging: .must)
        let graph = try Graph(
            of: [rule], expecting: RuleTest.Expectation(events: [incident], withinMs: 30_000, graceMs: 0),
            over: [errors], on: TimeGrid(start: 0, step: 10_000, count: 7))
        #expect(graph.test?.falsePages.count == falsePages)
        #expect(graph.test?.incidents.map(\.delayMs) == [delayMs])
        #expect(graph.threshold == 0.5)
    }

    @Test(arguments: [(1, true), (2, true), (6, false)])
    func aSpikeBetweenTwoEvaluationsPagesAtAnotherOffset(offsets: Int, passes: Bool) throws {
        let rule = PrometheusRule(.alert(holdMs: 0), name: "Spike", expression: try PromQLExpression(parsing: "x > 0"))
        let graph = try Graph(
            of: [rule], expecting: RuleTest.Expectation(events: [], withinMs: 0, graceMs: 0, offsets: offsets),
            over: [Self.series("x", [0, 0, 0, 0, 1, 0])], on: TimeGrid(start: 5_000, step: 60_000, count: 3))
        #expect(graph.test?.passes == passes)
    }

    @Test(arguments: [(60_000, 6, false), (61_000, 6, true), (600_000, 1, false)] as [(Int64, Int, Bool)])
    func severalOffsetsNeedAnIntervalOfAtMostAMinute(intervalMs: Int64, offsets: Int, isRefused: Bool) throws {
        let rule = PrometheusRule(
            .alert(holdMs: 0), name: "Spike", expression: try PromQLExpression(parsing: "x > 0"), intervalMs: intervalMs
        )
        let graph = try? Graph(
            of: [rule], expecting: RuleTest.Expectation(events: [], withinMs: 0, graceMs: 0, offsets: offsets),
            over: [Self.series("x", [0])], on: TimeGrid(start: 5_000, step: 60_000, count: 30))
        #expect((graph == nil) == isRefused)
    }

    @Test func refusesRecordingRulesThatWriteTooMuch() throws {
        let many = (0..<4_000).map { Self.series("up", [1], [("instance", String($0))]) }
        let rules = try ["a", "b", "c"].map {
            PrometheusRule(.record, name: $0, expression: try PromQLExpression(parsing: "up"))
        }
        let error = try #require(throws: PromQLError.self) {
            try Graph(
                of: rules, expecting: RuleTest.Expectation(events: [], withinMs: 0, graceMs: 0), over: many,
                on: TimeGrid(start: 0))
        }
        #expect(error.message.contains("10,000 series"))
        #expect(error.rule == 2)
    }
}
