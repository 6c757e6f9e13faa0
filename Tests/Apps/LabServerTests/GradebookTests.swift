import Classroom
import HTTPTypes
import Testing

@testable import LabServer

/// From work in the browser to a gradebook, without a submission.
@Suite struct GradebookTests {
    private static let canvas = """
        Student,ID,SIS Login ID,Section,Essay (10),Lab 1 (11),Lab two (12)
            Points Possible,,,,5.00,10.00,4.00
        "08, Learner",108,l08,A,5.00,12.00,EX
        "Seven, Number",107,l07,A,,,3.00
        "Absent, Always",109,l09,A,,7.00,
        """

    /// Both learners have finished `sample/shop`, and the second also `sample/two`.
    private func finishedClass(roster: String? = nil) async throws -> GradedClass {
        let graded = try await GradedClass()
        try await graded.site.finish("shop", headers: graded.room.first.headers)
        for lab in ["shop", "two"] { try await graded.site.finish(lab, headers: graded.room.second.headers) }
        if let roster { try await graded.upload([("export.csv", Array(roster.utf8))], to: "grades/roster") }
        return graded
    }

    @Test func workOnTheServerIsGradedWithoutSubmitting() async throws {
        let graded = try await finishedClass()
        try await graded.site.finish("three", headers: graded.instructor.headers)
        #expect(
            try await graded.csv() == [
                "learner,sample/shop,sample/two,total", "Points possible,4,4,8", "Learner 08,4,4,8",
                "Learner <i>07</i>,4,,4",
            ])
        let page = try await graded.get("gradebook")
        #expect(page.body.contains("Learner &lt;i&gt;07&lt;/i&gt;") && !page.body.contains("Lab three"))
        #expect(try await graded.get(#require(page.link("4"))).body.contains("Learner 08"))
        #expect(page.link("Download grades") != nil)

        let assistant = try await graded.site.get(
            "\(graded.room.path)/gradebook", headers: graded.room.assistant.headers)
        #expect(assistant.status == 200 && assistant.link("Download grades") == nil)
    }

    @Test func latePointsAreShownAndDoNotCount() async throws {
        let graded = try await GradedClass(deadlines: ["sample/shop": 1_000])
        try await graded.site.finish("shop", headers: graded.room.second.headers)
        #expect(try await graded.get("gradebook").body.contains("+4 late"))
        #expect(try await graded.csv().contains("Learner 08,0,0"))
    }

    @Test func theInstructorCorrectsColumnsNamesAndLoweredGrades() async throws {
        let graded = try await finishedClass(roster: Self.canvas)
        #expect(try await graded.get("grades").body.contains("1 of 2 match"))
        #expect(try await graded.csv().last == "\"08, Learner\",108,l08,A,4,EX")

        try await graded.post("grades", ["do": "columns", "column:sample/shop": "0:Lab 1 (11)"])
        try await graded.post("grades", ["do": "match", "person": "\(graded.room.first.id)", "entry": "107"])
        #expect(
            try await graded.csv() == [
                "Student,ID,SIS Login ID,Section,Lab 1 (11),Lab two (12)", "    Points Possible,,,,10.00,4.00",
                "\"08, Learner\",108,l08,A,12.00,EX", "\"Seven, Number\",107,l07,A,10,3.00",
            ])

        let preview = try await graded.get("grades").body
        let shown = String(try #require(preview.firstMatch(of: /name="shown" value="(\w+)"/)).1)
        let lower = ["do": "replace", "grade": "sample/shop 108", "shown": shown]
        #expect(try await graded.post("grades", lower).status == 303)
        #expect(try await graded.get("grades").body.contains(">Lowered<"))
        #expect(try await graded.csv()[2] == "\"08, Learner\",108,l08,A,10,EX")

        // The columns have moved, and somebody has changed the grade that was to be lowered.
        let newer = "Student,ID,Section,Lab 1 (11)\n    Points Possible,,,10\n\"08, Learner\",108,A,11\nRenamed,107,A,"
        try await graded.upload([("newer.csv", Array(newer.utf8))], to: "grades/roster")
        #expect(try await graded.csv().suffix(2) == ["\"08, Learner\",108,A,11,4", "Renamed,107,A,10,"])
        #expect(try await graded.post("grades", lower).status == 400)
    }

    @Test func theDownloadIsWhatThePreviewShowed() async throws {
        let graded = try await finishedClass()
        let shown = try await graded.csv()
        let link = try #require(await graded.get("grades").link("Download CSV"))
        try await graded.site.finish("two", headers: graded.room.first.headers)
        #expect(try await graded.csv(link) == shown)
        #expect(try await graded.csv() != shown)
        #expect(try await graded.get("grades.csv?preview=forgotten").status == 409)
    }

    @Test func aColumnThatWasNotPreviewedIsNotDownloaded() async throws {
        let graded = try await finishedClass(roster: Self.canvas)
        let form = ["do": "columns", "column:sample/shop": "skip", "maximum:sample/shop": "", "download": "digest"]
        #expect(try await graded.post("grades", form).headers[.location]?.hasSuffix("grades?notice=review") == true)
        #expect(try await graded.post("grades", form).headers[.location]?.hasSuffix("csv?preview=digest") == true)

        try await graded.post("grades", ["do": "columns", "column:sample/shop": "0:Lab two (12)"])
        let refused = try await graded.get("grades.csv")
        #expect(refused.status == 409 && refused.body.contains("would both go to the column"))
    }

    @Test func wrongCorrectionsAreRefused() async throws {
        let graded = try await finishedClass(roster: Self.canvas)
        let before = try await graded.csv()
        let forms: [[String: String]] = [
            ["do": "columns", "column:sample/shop": "0:Missing"],
            ["do": "columns", "column:sample/shop": "new", "maximum:sample/shop": "nan"],
            ["do": "match", "person": "\(graded.instructor.id)", "entry": "107"],
            ["do": "match", "person": "\(graded.room.first.id)", "entry": "999"],
        ]
        for form in forms { #expect(try await graded.post("grades", form).status == 400) }
        #expect(try await graded.upload([("notes.txt", Array("Hello".utf8))], to: "grades/roster").status == 400)
        #expect(try await graded.csv() == before)
    }

    @Test func anExportThatCannotBeWrittenBackGetsAWarning() async throws {
        let graded = try await finishedClass(roster: "Name,Username,Lab [Total Pts: 4 Score] |47\nLearner 08,l08,")
        let page = try await graded.get("grades").body
        #expect(page.contains("from Blackboard, whose format ShardLab cannot write") && !page.contains("For Moodle"))
    }

    @Test func signsOfCopyingLinkToTheReplaysAndChangeNoGrade() async throws {
        let graded = try await finishedClass()
        let before = try await graded.csv()
        for learner in [graded.room.first, graded.room.second] {
            for number in 1...5 {
                try await graded.site.type("print('<u>Ann \(number)')", at: SmallClass.lab, headers: learner.headers)
            }
        }
        try await graded.post("verify")
        try await graded.finishReplays()
        let page = try await graded.get("verify")
        #expect(page.body.contains("The same 5 unusual commands") && page.body.contains("&lt;u&gt;Ann 1"))
        let link = try #require(page.link("Learner 08"))
        #expect(link.contains("/people/\(graded.room.second.id)/") && link.hasSuffix("input=3"))
        #expect(try await graded.get(link).body.contains("Ann 1"))
        #expect(try await graded.csv() == before)
    }

    @Test func verifiedWorkIsMarkedUntilItChanges() async throws {
        let graded = try await finishedClass()
        try await graded.post("verify")
        try await graded.finishReplays()
        #expect(try await graded.get("gradebook").body.contains("3 of 3 grades verified"))
        #expect(try await graded.get("verify/progress").body == "")

        try await graded.site.type("1", at: SmallClass.lab, headers: graded.room.first.headers)
        let page = try await graded.get("gradebook").body
        #expect(page.contains("2 of 3 grades verified") && page.contains("changed since verified"))
    }
}
