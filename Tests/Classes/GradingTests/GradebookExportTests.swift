import Grading
import LabEngine
import LabFormat
import Testing

@Suite("The gradebook export separates learners with the same name, and reports unmatched ones")
struct GradebookExportTests {
    private let room: Classroom

    init() throws { room = try Classroom() }

    /// Creates a submission from a separate data folder.
    private func handIn(_ name: String, as file: String, hints: Int = 0) throws {
        let home = try Classroom()
        try home.play(
            name, Array(repeating: .hint, count: hints) + Classroom.solved, clock: Classroom.monday + Int64(hints))
        try room.write(home.prepare(name).text, to: "in/" + file)
    }

    private func export(_ list: String? = nil, _ options: GradebookOptions? = nil) throws -> GradebookExport {
        let roster = try list.map { try Roster(bytes: Array(("Student,ID,Section\n" + $0).utf8), name: "list.csv") }
        return try GradebookExport(room.verify(), roster: roster, options: options ?? GradebookOptions())
    }

    @Test("Learners with the same name and different Canvas ids get separate rows")
    func namesakes() throws {
        try handIn("Wei Wang", as: "wangwei_1_7_a.submission")
        try handIn("Wei Wang", as: "wangwei_2_8_a.submission", hints: 1)
        let plain = try export()
        #expect(
            plain.table.rows.map { $0[1] } == ["t/base", "3", "2"] && plain.table.rows[1][0] != plain.table.rows[2][0])
        #expect(plain.remarks == ["Several people have this name, and each has a row: Wei Wang."])
        let imported = try export("\"Wang, Wei\",2,A\n\"Wang, Wei\",1,A")
        #expect(imported.table.rows.suffix(2) == [["Wang, Wei", "2", "A", "2"], ["Wang, Wei", "1", "A", "3"]])
    }

    @Test("Other duplicate names are reported, and can be matched by file")
    func ambiguousNamesakes() throws {
        try handIn("Wei Wang", as: "a.submission")
        try handIn("Wei Wang", as: "b.submission", hints: 1)
        let (first, second) = (room.path("in/a.submission"), room.path("in/b.submission"))
        #expect(try export().remarks.last?.hasSuffix("under the same name: Wei Wang (\(first), \(second)).") == true)
        let options = try GradebookOptions(matches: ["\(first)=1", "\(second)=2"])
        #expect(
            try export("\"Wang, Wei\",1,A\n\"Wang, Wei\",2,A", options).table.rows.suffix(2).map(\.last) == ["3", "2"])
    }

    @Test("A second name is suggested, and counts once it is confirmed")
    func secondName() throws {
        try handIn("Laptop Lou", as: "a.submission", hints: 1)
        try handIn("Laptop Lou 2", as: "b.submission")
        let list = "\"Lou, Laptop\",7,A"
        #expect(try export(list).remarks.contains("Match them manually with --match 'Laptop Lou 2=7'."))
        let confirmed = try export(list, GradebookOptions(matches: ["laptop lou 2=7"]))
        #expect(confirmed.table.rows.last == ["Lou, Laptop", "7", "A", "3"])
        #expect(confirmed.remarks.contains { $0.hasPrefix("Combined into one row") })
        #expect(failure { try export(list, GradebookOptions(matches: ["x=8"])) }.hasPrefix("Nobody on the roster"))
    }

    @Test("Work with different maximums is scaled to a common maximum, and the best percentage counts")
    func maximums() throws {
        let extra = "\n\n## More\n\n```step\nminutes: 1\nmodes: [challenge]\n```\n\nInsert another.\n\n"
        let check = "```check points=3 \"Two\"\ndb.t.countDocuments() == 2 // Insert it.\n```\n"
        try room.write(room.read("labs/t/base.md") + extra + check, to: "labs/t/base.md")
        for (name, mode, hints) in [("Ann", Mode.lab, [Input.hint]), ("Ann", .challenge, []), ("Jan", .challenge, [])] {
            try room.play(name, hints + Classroom.solved, mode: mode)
            try room.write(room.prepare(name, mode: mode).text, to: "in/\(name)-\(mode).submission")
        }
        let sheet = try export(nil, GradebookOptions(isSpreadsheet: true))
        #expect(sheet.csv.hasSuffix("Points possible,6,6\nAnn,4,4\nJan,3,3\n"))
        #expect(sheet.remarks.last?.hasSuffix("has another maximum: Ann (2 of 3).") == true)
        #expect(try export("Ann,1,A\nJan,2,A").table.rows.dropFirst().map(\.last) == ["6", "4", "3"])
    }

    @Test("A spreadsheet has totals, maxima and a byte order mark, and the table for scripts has none")
    func spreadsheet() throws {
        try handIn("Jürgen", as: "a.submission", hints: 1)
        try room.play("Jürgen", lab: "t/more")
        try room.submit("Jürgen", lab: "t/more")
        #expect(
            try export(nil, GradebookOptions(maxPoints: ["t/base=10"], isSpreadsheet: true)).csv
                == "\u{FEFF}learner,t/base,t/more,total\nPoints possible,10,3,13\nJürgen,6.67,3,9.67\n")
        #expect(try export().csv == "learner,t/base,t/more\nJürgen,2,3\n")
        #expect(try export().encodingAdvice.count == 1)
    }
}
