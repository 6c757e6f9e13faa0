import LabFormat
import Storage
import TestSupport
import Testing

@Suite("The case of an exam that hides it")
struct LeastSeenCaseTests {
    @Test(
        "Two cases stay possible",
        arguments: [
            (["disk": 2, "link": 1], ["fan", "link"]), (["disk": 1], ["fan", "link"]),
            (["disk": 1, "link": 1], ["disk", "fan", "link"]), (["fan": 3, "link": 1, "disk": 2], ["disk", "link"]),
        ])
    func candidates(opened: [String: Int], expected: [String]) throws {
        let lab = try #require(parseLab(text: SampleLab.outage(["disk", "link", "fan"]), path: "mine/first.md").lab)
        let drawn = Set((0..<12).compactMap { lab.leastSeenCase(opened: opened, seed: $0) })
        #expect(drawn.sorted() == expected)
    }
}
