import Grading
import Testing

@Suite("Names are matched to the roster, and never guessed")
struct NameMatchingTests {
    /// A Canvas export in which the IDs count from 101.
    private func roster(_ names: [String]) throws -> Roster {
        let rows = names.enumerated().map { "\"\($1)\",\($0 + 101),login\($0 + 101),A\n" }
        return try Roster(bytes: Array(("Student,ID,SIS Login ID,Section\n" + rows.joined()).utf8), name: "list.csv")
    }

    private func matches(_ names: [String], in roster: Roster) -> [RosterMatch] {
        RosterMatching(roster, people: names.map { .init(name: $0) }).matches
    }

    private static let spellings = [
        ("Siobhán O’Brien", "O'Brien, Siobhán"), ("Sean O Neill", "O’Neill, Seán"), ("Luca D´Amico", "D'Amico, Luca"),
        ("Ayşe Yılmaz", "Yilmaz, Ayse"), ("ilkay demir", "Demir, İlkay"), ("Søren Holm", "Holm, Soren"),
        ("Juergen Gross", "Groß, Jürgen"), ("Jörg Müller", "Mueller, Joerg"), ("Lukasz Bialy", "Biały, Łukasz"),
        ("Anna-Lena Koch", "Koch, Anna Lena"), ("Minjun Kim", "Kim, Min-jun"), ("王伟", "王, 伟"), ("박지민", "박, 지민"),
        ("Nguyen Van Duc", "Nguyễn, Văn Đức"),
    ]

    @Test("Apostrophes, hyphens, special letters, transcriptions and spaces do not matter")
    func folded() throws {
        let roster = try roster(Self.spellings.map(\.1))
        #expect(matches(Self.spellings.map(\.0), in: roster) == roster.entries.map(RosterMatch.folded))
    }

    @Test("Names that only resemble each other are different people")
    func different() throws {
        let roster = try roster(["王, 小明", "Li, Na", "Wang, Wei", "Learner, 07", "Silva, Samuel", "Koch, Anna Lena"])
        let found = matches(["王明小", "Lina", "Wei Wang 2", "Learner 08", "Samul Silva", "Anna Lena", "?"], in: roster)
        #expect(found.compactMap(\.entry).isEmpty)
        #expect(found[3] == .missing)
    }

    @Test("The exact spelling wins over a folded one, and namesakes are ambiguous")
    func namesakes() throws {
        let roster = try roster([
            "Müller, Jo", "Muller, Jo", "Wang, Wei", "Wang, Wei", "Ruiz Paz, Ana", "Ruiz Gil, Ana",
        ])
        let entries = roster.entries
        #expect(
            matches(["jo müller", "Wei Wang", "Ana Ruiz", "LOGIN104"], in: roster) == [
                .exact(entries[0]), .ambiguous([entries[2], entries[3]]), .ambiguous([entries[4], entries[5]]),
                .exact(entries[3]),
            ])
    }

    @Test("Part of a name is only a suggestion")
    func partial() throws {
        let roster = try roster(["García López, María", "Doe, John"])
        #expect(matches(["Maria Garcia", "John A. Doe"], in: roster) == roster.entries.map(RosterMatch.suggested))
        let entry = roster.entries[0]
        #expect(matches(["Maria Garcia", "María García López"], in: roster) == [.suggested(entry), .exact(entry)])
        #expect(matches(["Maria Garcia", "Maria Lopez"], in: roster) == [.suggested(entry), .suggested(entry)])
    }

    @Test("The nearest person is suggested, and stays absent until somebody confirms")
    func suggested() throws {
        let roster = try roster(["Smith, Robert", "Lou, Laptop", "Schmidt, Katharina", "Weber, Anna"])
        let names = ["Bob Smith", "Laptop Lou", "Laptop Lou 2", "Katarina Schmitt", "Anna Kowalczyk"]
        let matching = RosterMatching(roster, people: names.map { .init(name: $0) })
        let entries = roster.entries
        #expect(
            matching.matches == [
                .suggested(entries[0]), .exact(entries[1]), .suggested(entries[1]), .suggested(entries[2]), .missing,
            ])
        #expect(matching.absent == [entries[0], entries[2], entries[3]])
    }

    @Test func ignoresCanvasTestStudent() throws {
        #expect(RosterMatching(try roster(["Student, Test", "Roy, Al"]), people: []).absent.map(\.name) == ["Roy, Al"])
    }

    @Test("A roster key wins over the name, even if it is no longer on the roster")
    func keys() throws {
        let roster = try roster(["Chen, Bo", "Roy, Al"])
        let people = ["102", "999", Roster.nobody].map { RosterMatching.Person(name: "Bo Chen", rosterKey: $0) }
        #expect(
            RosterMatching(roster, people: people).matches
                == [.chosen(roster.entries[1]), .dropped, .excluded])
    }

    @Test("The uploader decides where the name does not, and never takes a classmate's work")
    func uploaders() throws {
        let roster = try roster(["Smith, Robert", "Wang, Wei", "Wang, Wei"])
        let entries = roster.entries
        let cases: [(name: String, path: String, entry: Roster.Entry?)] = [
            ("Bob Smith", "all.zip/smithrobert_101_557_bob-smith.submission", entries[0]),
            ("Wei Wang", "all.zip/wangwei_LATE_103_558_work.zip/wangwei_102_1_x.submission", entries[2]),
            ("bobby", "all.zip/Robert Smith_88_assignsubmission_file_/b.submission", entries[0]),
            ("Robert Smith", "all.zip/wangwei_102_559_copy.submission", entries[0]),
            ("Wei Wang", "all.zip/smithrobert_101_560_copy.submission", nil),
            ("Eve", "in/lab_101_2_eve.submission", nil),
        ]
        for (name, path, entry) in cases {
            let person = RosterMatching.Person(name: name, uploader: Uploader(path: path))
            #expect(RosterMatching(roster, people: [person]).matches[0].entry == entry, "\(path)")
        }
    }
}
