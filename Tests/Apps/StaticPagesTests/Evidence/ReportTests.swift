import TestSupport
import Testing
import Wording

@testable import LabViews
@testable import StaticPages

/// The evidence page has the expected content, escapes all text, and is well formed.
@Suite struct ReportTests {
    /// Names that would break out of an element, an attribute, a style sheet, a terminal.
    private static let hostile =
        "</title></style><script>alert(1)</script><img src=x onerror=\"alert(2)\">&\u{1B}[2J\u{202E}\u{0}\u{FFFE}'\""

    private func report(_ word: String) -> EvidenceReport {
        var report = EvidenceReport(title: "A lab \(word)", learner: "ann \(word)")
        report.verification = .init(refusal: "It was altered \(word)")
        report.caveat = "Practice \(word)"
        report.result = ["All goals are reached.", "shard-c joined \(word)."]
        var result = TextTable([.init("Measured"), .init("Before", isNumeric: true), .init("After", isNumeric: true)])
        result.append(["Batch times \(word)", "4.7", "4.8"])
        report.resultTables = [.init("Before and after \(word)", result)]
        report.lead = ["What it is about. \(word)"]
        (report.points, report.pointsOf) = (7, 10)
        report.facts = [.init("Lab", "topic/name \(word)")]
        var step = EvidenceReport.Step(number: 1, title: "First \(word)", of: 10)
        (step.points, step.hasPassed) = (7, true)
        step.help = ["hint 1 (1 point)"]
        step.parts = [
            .init(kind: "check", title: "All arrived \(word)", holds: true, points: 7, of: 7, reasons: []),
            .init(
                kind: "goal", title: "Cheap", holds: false, points: 0, of: 3, reasons: [.code("cost() < 3; 4 \(word)")]),
        ]
        step.quizzes = [.init(ask: "How many? \(word)", isPrediction: true)]
        step.quizzes[0].answers = [.init(text: "3 \(word)", isRight: false), .init(text: "4", isRight: nil)]
        let output = "evidence.batches.insertMany(metrics.series())\ntwo \(word)\n" + "more\n".repeated(9)
        step.inputs = [
            .init(number: 1, time: 61, text: "db.x.find() \(word)", outcome: "", output: output, hasFailed: false),
            .init(
                number: 2, time: 62, text: ":check", outcome: "1 of 2 parts hold. \(word)", output: "", hasFailed: true),
        ]
        step.scene = .init(
            title: "Shards \(word)", caption: "Nothing is moving. \(word)", drawing: "<svg role=\"img\"></svg>",
            lines: ["shard-01 \(word)"])
        report.steps = [step, .init(number: 2, title: "Second", of: 0)]
        let line = ChartData.Line(name: "line \(word)", points: [.init(x: 0, y: 1), .init(x: 10, y: 3)])
        let data = ChartData(title: "Chart \(word)", xTitle: word, yTitle: "ms \(word)", axis: .time, lines: [line])
        report.charts = [.init(data, note: "A note \(word)")]
        report.metrics = [.init(data), .init(ChartData(title: "none", lines: []))]
        report.constants = [.init("queue \(word)", "0")]
        let event = TimelinePicture.Event(time: 5, name: "NODE_ADDED \(word)", text: "node n1 \(word)")
        report.timeline = TimelinePicture(lanes: [], now: 0).adding([event], now: 20)
        (report.events, report.earlierEvents) = ([event], 3)
        report.marks = [.init(time: 5, text: "shard-c joined \(word)")]
        report.conditions = [.init("Tier", "M40 \(word)")]
        report.hashes = [.init("Seed", "00ff \(word)", isExact: true)]
        report.files = [.init("series.csv", "every series \(word)")]
        return report
    }

    private func document(_ report: EvidenceReport) -> String { ReportPage.document(report, theme: []) }

    @Test func structure() throws {
        let page = document(report("x"))
        try Golden.expect(page, named: "report.html")
        #expect(page == document(report("x")))
        #expect(page.prefix(4_096).contains(ReportPage.mark))
    }

    @Test func escapesText() {
        let page = document(report(Self.hostile))
        for text in ["<script", "<img", "onerror=\"", "\u{1B}", "\u{202E}", "\u{0}", "\u{FFFE}"] {
            #expect(!page.contains(text), "\(text.debugDescription)")
        }
        #expect(page.contains("&lt;script&gt;alert(1)&lt;/script&gt;"))
        #expect(page.contains("\\u001b[2J\\u202e\\u0000"))
        #expect(page.components(of: "<style>") == 1 && page.components(of: "</style>") == 1)
        #expect(Set(tags(page)) == Set(tags(document(report("x")))))
    }

    /// What a reader looks for first: whether the work counts, and the result in a sentence with its table.
    @Test func statesTheResult() throws {
        var report = report("x")
        let page = document(report)
        #expect(page.contains("shardlab verify refuses this submission.</span> It was altered x"))
        #expect(page.contains("<p class=\"result\">All goals are reached. shard-c joined x.</p>"))
        #expect(page.contains("<td class=\"number\" data-title=\"Before\">4.7</td>"))
        let result = try #require(page.firstRange(of: "id=\"result\""))
        let steps = try #require(page.firstRange(of: "id=\"steps\""))
        #expect(result.lowerBound < steps.lowerBound)
        report.verification = .init(refusal: nil)
        #expect(document(report).contains("shardlab verify accepts this submission."))
    }

    /// Collapsed sections cannot be opened in print, where long output must be complete.
    @Test func nothingIsFolded() throws {
        let page = document(report("x"))
        #expect(!page.contains("<details") && page.contains("class=\"output\" tabindex=\"0\" role=\"region\""))
        let print = try #require(page.firstRange(of: "@media print { :root"))
        #expect(page[print.lowerBound...].contains(".output { overflow: visible; max-height: none }"))
        #expect(!page.contains("break-after: page"))
    }

    /// On a phone, long words in code break after punctuation.
    @Test func codeBreaksAtSensiblePlaces() {
        let code = Markup.code("db.x.find() evidence.batches.insertMany(list)\nwait(1)").source
        #expect(
            code.replacing("\n", with: "")
                == "db.x.find() <span class=\"long\">evidence.<wbr>batches.<wbr>insertMany(<wbr>list)</span>wait(1)")
    }

    @Test func largeNumbersHaveSeparators() {
        #expect(
            [18_541_092, 1_000, 999, 4.714, -12_345, 0].map(Figure.grouped) == [
                "18,541,092", "1,000", "999", "4.71", "-12,345", "0",
            ])
    }

    @Test func backticksEncloseCode() {
        var report = report("")
        report.lead = ["Call `sh.status()` now.", "A single ` stays."].map(Markup.prose)
        let page = document(report)
        #expect(page.contains("Call <code>sh.status()</code> now."))
        #expect(page.contains("A single ` stays."))
    }

    /// Nothing is fetched: links lead within the page and to the files beside it.
    @Test func loadsNoExternalResources() {
        let page = document(report("x")).replacing(#" xmlns="http://www.w3.org/2000/svg""#, with: "")
        let targets = page.matches(of: /(?:href|src|url)[=(]"?([^")\s>]*)/).map { String($0.1) }
        #expect(targets.allSatisfy { $0.hasPrefix("#") || $0 == "series.csv" }, "\(targets)")
        #expect(!page.contains("http:") && !page.contains("https:") && !page.contains("@import"))
        #expect(page.contains("default-src 'none'; style-src 'unsafe-inline'"))
    }

    /// Elements are properly nested, ids are unique, every anchor has a target, and no heading level is skipped.
    @Test(arguments: ["x", ReportTests.hostile])
    func wellFormed(word: String) {
        let page = document(report(word))
        var open: [String] = []
        for tag in tags(page) where !["meta", "wbr", "!DOCTYPE"].contains(tag) {
            if tag.hasPrefix("/") {
                #expect(open.popLast() == String(tag.dropFirst()))
            } else if !tag.hasSuffix("/") {
                open.append(tag)
            }
        }
        #expect(open == [])
        let ids = page.matches(of: /\sid="([^"]*)"/).map { String($0.1) }
        #expect(Set(ids).count == ids.count)
        let anchors = page.matches(of: /href="#([^"]*)"/).map { String($0.1) }
        let labels = page.matches(of: /aria-labelledby="([^"]*)"/).flatMap {
            $0.1.split(separator: " ").map(String.init)
        }
        #expect(Set(anchors + labels).isSubset(of: ids))
        let levels = page.matches(of: /<h([1-6])/).compactMap { Int(String($0.1)) }
        #expect(levels.first == 1 && zip(levels, levels.dropFirst()).allSatisfy { $1 <= $0 + 1 })
        // The others are inside of a chart.
        let drawings = page.matches(of: /<svg(?! class="(plot|marker|missed)| viewBox="0 0 1000)/)
        #expect(drawings.count == page.matches(of: /role="img"/).count)
    }

    @Test func series() throws {
        let lines = [
            SeriesFile.Series(
                kind: "metric", name: "queue", label: "shard, \"one\"", unit: "s",
                points: [.init(x: .number(10), value: 0.5)]),
            SeriesFile.Series(
                kind: "chart", name: "=cmd()", label: "", unit: "",
                points: ["a\u{1B}", "-5", "@SUM(1)"].map { .init(x: .name($0), value: 2) }),
        ]
        let file = SeriesFile(lab: "t/n", learner: "ann", seed: "0f", state: "01", series: lines)
        let csv = [
            "kind,series,label,unit,x,value", "metric,queue,\"shard, \"\"one\"\"\",s,10,0.5",
            "chart,'=cmd(),,,a\\u001b,2.0", "chart,'=cmd(),,,'-5,2.0", "chart,'=cmd(),,,'@SUM(1),2.0", "",
        ]
        #expect(file.csv == csv.joined(separator: "\r\n"))
        let json = try file.json()
        #expect(
            json.contains(
                "{\"kind\":\"metric\",\"label\":\"shard, \\\"one\\\"\",\"name\":\"queue\",\"points\":[[10,0.5]]"))
    }

    /// RFC 8259 has no NaN and no infinity, and a name that looks like a number is still a name.
    @Test func escapesLabels() throws {
        let names = ["Nan", "Inf", "007", "0x10", "12e3"]
        let file = SeriesFile(
            lab: "t/n", learner: "ann", seed: "0f", state: "01",
            series: [
                .init(
                    kind: "chart", name: "c", label: "", unit: "",
                    points: names.map { .init(x: .name($0), value: 1) } + [.init(x: .number(0.5), value: 1)])
            ])
        let points = #"[["Nan",1],["Inf",1],["007",1],["0x10",1],["12e3",1],[0.5,1]]"#
        #expect(try file.json().contains(points))
        #expect(file.csv.contains("chart,c,,,007,1.0\r\n") && file.csv.contains("chart,c,,,0.5,1.0\r\n"))
    }

    /// WAI-ARIA: a focusable element needs a role and a name.
    @Test func scrollingPartsAreNamed() {
        let page = document(report("x"))
        let parts = page.matches(of: /<div class="(?:wide|output)"([^>]*)>/).map { String($0.1) }
        #expect(!parts.isEmpty)
        for part in parts { #expect(part.contains(/tabindex="0" role="region" aria-label="[^"]+"/), "\(part)") }
    }

    /// The tag names in order; a self-closing tag has a trailing slash.
    private func tags(_ page: String) -> [String] {
        page.matches(of: /<(\/?!?[A-Za-z0-9]+)[^>]*?(\/?)>/).map { String($0.1) + String($0.2) }
    }
}

extension String {
    fileprivate func repeated(_ count: Int) -> String { String(repeating: self, count: count) }

    fileprivate func components(of part: String) -> Int { ranges(of: part).count }
}
