import Testing

@testable import LabServer

@Suite("Exercises in further reading")
struct ExerciseTests {
    private static let shop = "/labs/sample/shop"
    private static let enhancements = """
        ---
        title: More
        ---

        ## sample.more

        ```fill order.js
        sort({{{ by: "secret-field" } | a document}}, {{8765 | a number}})
        ```

        ```quiz
        ask: Which one?
        options:
          - { text: The first., right: true }
          - { text: The second., why: A secret reason. }
        ```

        ```quiz
        ask: How many?
        answer: 4000 + 321
        wrong: [{ answer: 4000 - 321, why: A secret difference. }]
        ```
        """

    private func site() throws -> Site {
        try Site(
            text: Site.lab.replacing("points: 4\n", with: "points: 4\nenhancement: sample.more\n"),
            files: ["sample/enhancements.md": Self.enhancements])
    }

    /// The page after sending the form as a browser without scripts does.
    private func send(_ fields: [String: String], to site: Site) async throws -> String {
        let form = fields.merging(["do": "exercise", "reading": "sample.more", "n": "0"]) { $1 }
        let answer = try await site.post(Self.shop, form, isFetched: false)
        #expect(answer.status == 200)
        #expect(try site.storedLines().isEmpty)
        return answer.body
    }

    /// A short number can also occur inside a page's random tokens.
    private func words(in page: String) -> [String] {
        page.split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    @Test("Answers stay on the server until they are asked for")
    func secrets() async throws {
        let site = try site()
        for page in [try await site.get(Self.shop).body, try await send(["exercise-0-B": "1"], to: site)] {
            #expect(page.contains("exercise-0-A"))
            for secret in ["8765", "4321"] { #expect(!words(in: page).contains(secret), "\(secret)") }
            #expect(!page.contains("secret"))
        }
        let shown = try await send(["show": "0"], to: site)
        #expect(
            shown.contains("secret-field") && words(in: shown).contains("8765") && !words(in: shown).contains("4321"))
    }

    @Test("A likely wrong value gets its explanation")
    func feedback() async throws {
        let site = try site()
        #expect(try await send(["exercise-2": "3679"], to: site).contains("A secret difference."))
        #expect(try await !send(["exercise-2": "3"], to: site).contains("A secret difference."))
    }

    @Test("Blanks and typed answers are judged, and what was typed stays text")
    func typed() async throws {
        let site = try site()
        let wrong = try await send(["exercise-0-A": "\"><img>", "exercise-0-B": "8765"], to: site)
        #expect(wrong.contains("Look at A again.") && !wrong.contains("<img>"))
        let right = try await send(
            ["exercise-0-A": "{by:'secret-field'}", "exercise-0-B": "8765", "exercise-2": "4,321"], to: site)
        #expect(right.ranges(of: "<b>Correct.</b>").count == 2 && !right.contains("Not yet."))
        #expect(right.contains(/<details[^>]*id="more-1"[^>]* open/))
    }

    @Test("A wrong option is explained")
    func options() async throws {
        let site = try site()
        let page = try await site.get(Self.shop).body
        let first = try #require(page.firstMatch(of: /value="(\d)"><span>The first\./)).1
        #expect(try await send(["exercise-1": String(first)], to: site).contains("<b>Correct.</b>"))
        #expect(try await send(["exercise-1": first == "0" ? "1" : "0"], to: site).contains("A secret reason."))
        #expect(try await send(["exercise-1": "-7", "check": "1"], to: site).contains("Give an answer first."))
    }
}
