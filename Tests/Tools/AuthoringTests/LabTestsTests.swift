import Authoring
import LabEngine
import Testing

@Suite("Testing labs, and the reports")
struct LabTestsTests {
    private let workspace: Workspace

    init() throws {
        workspace = try Workspace()
        try workspace.save(
            "web/second.md", replacing: "\"one document\"",
            with: "\"a <b>\" fails=\"Other\"")
    }

    private func tests(step: Int? = nil) throws -> LabTests {
        var options = LabTest.Options()
        options.step = step
        return try LabTests(LabPaths.labs([], in: workspace.library), in: workspace.library, options: options)
    }

    @Test("Each lab gets its own report, as text and as JUnit XML")
    func reports() throws {
        let tests = try tests()
        #expect(tests.progress == (0, 6))
        let reports = tests.run()
        #expect(tests.progress == (6, 6))
        let lines = reports.flatMap { LabReportText.lines($0, in: workspace.library) }
        #expect(
            lines == [
                "shop/first: 8 tests passed with 1 seed.",
                "\(workspace.labs)/web/second.md:45: Insert documents: wrong answer \"a <b>\" (learner-1): "
                    + "It should fail \"Other\", but fails \"The documents are there\".",
                "  To reproduce: shardlab run web/second --learner learner-1 --step 1, then :wrong \"a <b>\"",
                "web/second: 1 of 5 tests failed with 1 seed.",
            ])
        let xml = JUnitText.xml(reports, in: workspace.library, paths: .asTyped([], in: workspace.root))
        #expect(xml.contains("<testsuite name=\"web/second\" tests=\"5\" failures=\"1\">"))
        let failure =
            "name=\"wrong answer: Insert documents: a &lt;b&gt;: learner-1: lab\" file=\"labs/web/second.md\" "
            + "line=\"45\"><failure message=\"It should fail &quot;Other&quot;"
        #expect(xml.contains(failure))
    }

    @Test("Listed advice is printed, but is not counted as a test")
    func advice() throws {
        var options = LabTest.Options()
        options.listsAdvice = true
        let library = workspace.library
        let reports = try LabTests(LabPaths.labs([], in: library), in: library, options: options).run()
        let lines = LabReportText.lines(reports[0], in: library)
        #expect(lines.first?.hasSuffix(": untouched") == true)
        #expect(lines.last == "shop/first: 8 tests passed with 1 seed.")
        let xml = JUnitText.xml(reports, in: library, paths: .asTyped([], in: workspace.root))
        #expect(xml.contains("<testsuite name=\"shop/first\" tests=\"8\""))
    }

    @Test("A case that a lab does not have is refused")
    func missingCase() {
        var options = LabTest.Options()
        options.caseID = "a"
        let error = #expect(throws: AuthoringError.self) {
            try LabTests(LabPaths.labs([], in: workspace.library), in: workspace.library, options: options)
        }
        #expect(error?.message == "shop/first has no cases. Omit --case.")
    }

    @Test("A step that a lab does not have is refused")
    func missingStep() {
        #expect(throws: AuthoringError.noSuchStep(2, lab: "shop/first", stepCount: 1)) { try tests(step: 2) }
    }
}
