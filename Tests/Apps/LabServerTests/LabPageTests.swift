import HTTPTypes
import Testing

@testable import LabServer

@Suite("Tasks, lines and buttons of a lab's page")
struct LabPageTests {
    private static let lab = """
        ---
        title: The Shop
        difficulty: beginner
        minutes: 10
        modes: [lab, demo]
        sandbox: { shards: 2 }
        database: shop
        ---

        ## Fill it

        ```step
        minutes: 5
        points: 8
        ```

        ```shell given "stock() adds items."
        const stock = (count) => db.items.insertMany(Array.from({ length: count }, () => ({})))
        ```

        ```shell
        stock(1)
        stock(1)
        ```

        ```check points=2 "Enough items"
        db.items.countDocuments() * 4711 >= 9422   // Stock more items.
        ```

        ```quantity
        value: db.items.countDocuments()
        unit: items
        label: in the shop
        atLeast: 2
        ```

        ```check points=2 "Not empty"
        db.items.countDocuments() + 7300 > 7300
        ```

        ```quiz points=4
        ask: How many shards are there?
        answer: 2
        ```

        ## Add another

        ```step
        minutes: 5
        points: 1
        ```

        ```shell
        stock(1)
        ```

        ```check points=1 "Three items"
        db.items.countDocuments() == 3
        ```
        """

    private func page(after lines: String..., query: String = "") async throws -> String {
        try await Site.page(of: Self.lab, after: lines, query: query)
    }

    @Test("A correct answer stays on the page")
    func correctAnswer() async throws {
        #expect(try await page(after: ":answer 3", ":answer 2").contains("Correct: 2</p>"))
    }

    @Test(
        "A question with one correct option has radio buttons",
        arguments: [(true, false, "radio"), (true, true, "checkbox"), (false, false, "radio")])
    func options(predict: Bool, isSecondRight: Bool, type: String) async throws {
        let second = isSecondRight ? "right: true" : "why: There are two."
        let options = "predict: \(predict)\noptions:\n  - { text: Two, right: true }\n  - { text: Even, \(second) }"
        let page = try await Site.page(of: Self.lab.replacing("answer: 2", with: options), after: [])
        #expect(page.ranges(of: "<input type=\"\(type)\" name=\"choice\"").count == 2)
    }

    @Test("A task shows its quantity with a meter")
    func quantity() async throws {
        let page = try await page(after: "stock(1)")
        #expect(page.contains("1 item in the shop (goal: at least 2 items)"))
        #expect(page.contains(#"<progress class="meter" max="100" value="50""#))
    }

    @Test("The inner values of a check are never shown, and its advice only after a failed check")
    func advice() async throws {
        let (before, after) = (try await page(after: "1 + 1"), try await page(after: ":check"))
        #expect(!before.contains("Stock more items."))
        #expect(after.contains(/class="advice"[^>]*><span class="in-caption">Stock more items/))
        // The same digits can be part of the learner's random id.
        let figures = /\b(9,?422|7,?300)\b/.wordBoundaryKind(.simple)
        #expect(!(before + after).contains(figures))
    }

    @Test("A question names what a wrong answer costs")
    func cost() async throws {
        #expect(try await page().contains("A wrong answer costs 2 points."))
        #expect(try await page(after: ":answer 3").contains("A wrong answer costs 1 point."))
        #expect(try await !page(query: "?mode=demo").contains("A wrong answer costs"))
    }

    @Test("Of two identical lines, only the one that has run is marked")
    func ranLines() async throws {
        let lines = try await page(after: ":2").matches(of: /<form [^>]*class="(line[^"]*)"/).map(\.1)
        #expect(lines == ["line", "line ran"])
    }

    @Test("The main buttons are Answer and Check, then Next, then Finish")
    func mainButton() async throws {
        let lines = ["stock(2)", ":answer 2", ":check", ":next", "stock(1)", ":check"]
        var labels: [String] = []
        for count in [0, 2, 3, 4, 6] {
            let page = try await Site.page(of: Self.lab, after: Array(lines.prefix(count)))
            labels += page.matches(of: /class="(?:button )?main"[^>]*>([^<]*)/).map { String($0.1) }
        }
        #expect(labels == ["Answer", "Check", "Check", "Next", "Check", "Finish"])
    }

    @Test("Given source is folded behind its sentence")
    func given() async throws {
        #expect(
            try await page().contains(
                /<details[^>]*><summary>stock\(\) adds items. <span.*?<\/summary><div class="code-block"/))
    }

    @Test("The status line keeps a value apart from the count of tasks")
    func status() async throws {
        #expect(try await page(after: "0").contains(">Output: 0. Tasks: 0 of 2 done. 1 question left.<"))
    }

    @Test("A line in the address goes into the command field, as text")
    func draft() async throws {
        #expect(try await page(query: "?line=%3C/textarea%3E1").contains(">&lt;/textarea&gt;1</textarea>"))
    }

    @Test("Modules are cached only under the current version")
    func files() async throws {
        let site = try Site()
        let caching = try await site.get(PageFiles.address("lab.js")).headers[.cacheControl]
        #expect(caching?.contains("immutable") == PageFiles.isCached)
        #expect(try await site.get("/files/old/lab.js").headers[.cacheControl] == "no-cache")
    }
}
