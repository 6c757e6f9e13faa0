import Testing

@testable import LabFormat

struct MinutesTests {
    private static let readingStep = "## Read {.reading}\n\nText.\n"
    private static let timedStep = "## Read\n\n```step\nminutes: 5\npoints: 0\n```\n\nText.\n"

    private func lint(minutes: String, _ step: String) -> [Diagnostic] {
        let keys = "title: x\ndifficulty: beginner\nminutes: \(minutes)\nmodes: [lab]\nsandbox: { shards: 2 }\n"
        let bytes = Array("---\n\(keys)---\n\n\(step)".utf8)
        return Linter(vocabulary: .stub, index: .example).lab(bytes: bytes, path: "lab.md")
    }

    @Test func aLabOfReadingStepsAcceptsTheSuggestedZero() {
        #expect(lint(minutes: "10", Self.readingStep).map(\.remedy) == ["Write `minutes: 0`, or change the steps"])
        #expect(lint(minutes: "0", Self.readingStep).map(\.rendered) == [])
    }

    @Test func zeroIsComparedWithTheSteps() {
        #expect(
            lint(minutes: "0", Self.timedStep).map(\.message) == ["The lab has `minutes: 0`, but its steps add up to 5"]
        )
    }

    @Test func anInvalidValueIsReportedOnce() {
        #expect(
            lint(minutes: "ten", Self.timedStep).map(\.message) == ["`minutes` must be a whole number, not `ten`"])
    }

    @Test func omittedKeysHaveDefaults() throws {
        let task = "## Ask\n\n```quiz\nask: A\ntext: a\n```\n\n```quiz points=3\nask: B\ntext: b\n```\n"
        let steps = [Self.readingStep, task, "## End\n\n```step\nminutes: 2\npoints: 0\n```\n"]
        let parsed = parseLab(text: "---\ntitle: x\n---\n\n" + steps.joined(separator: "\n"), path: "lab.md")
        let lab = try #require(parsed.lab)
        #expect(parsed.diagnostics.map(\.rendered) == [])
        #expect(lab.steps.map(\.minutes) == [0, 5, 2])
        #expect(lab.minutes == 7)
        #expect(lab.steps[1].quizzes.map(\.points) == [1, 3])
        #expect(lab.modes == [.lab, .demo])
    }
}
