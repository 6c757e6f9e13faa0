import LabFormat
import Testing

@Suite("YAML with only comments is an empty mapping")
struct CommentedYAMLTests {
    private static let comment = "# minutes: 3"

    private func parsed(head: String = "title: Orders", block: String? = nil, origin: LabOrigin = .current) -> ParsedLab
    {
        let fence = block.map { "```\($0)\n\(Self.comment)\n```\n" } ?? ""
        let check = "```check points=5 \"Done\"\ntrue\n```\n"
        let body = block == "step" ? fence + check : check + fence
        return parseLab(text: "---\n\(head)\n---\n\n## One\n\n\(body)", path: "lab.md", attached: [], origin: origin)
    }

    @Test(arguments: ["step", "topology", "timeline", "show \"Run\""])
    func aBlockWithoutRequiredKeysKeepsThePoints(block: String) {
        let result = parsed(block: block)
        #expect(result.diagnostics.map(\.rendered) == [])
        #expect(result.lab?.points == 5)
    }

    @Test(arguments: ["quiz", "goal \"Cost\"", "controls", "chart", "table", "quantity"])
    func requiredKeysAreReported(block: String) {
        #expect(Set(parsed(block: block).diagnostics.map(\.rule)) == ["missing-key"])
    }

    @Test func frontMatterNeedsItsKeys() {
        #expect(parsed(head: Self.comment).diagnostics.map(\.rule) == ["missing-key"])
        let course = parseCourse(bytes: Array("---\n\(Self.comment)\n---\n".utf8), path: "courses/a.md")
        #expect(Set(course.diagnostics.map(\.rule)) == ["missing-key"])
    }

    @Test(arguments: ["step", "quiz"], [LabOrigin.before14, .release14])
    func anEarlierEditionLoadsWithItsMaximum(block: String, origin: LabOrigin) {
        let result = parsed(block: block, origin: origin)
        #expect(result.isPlayable)
        #expect(result.lab?.points == 0)
    }
}
