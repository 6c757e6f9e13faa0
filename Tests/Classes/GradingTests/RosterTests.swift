import SystemIO
import Testing

@testable import Grading

@Suite("Rosters are read in any language and with any of Moodle's separators")
struct RosterTests {
    private func roster(_ text: String) throws -> Roster { try Roster(bytes: Array(text.utf8), name: "list.csv") }

    /// Ayşe in Windows-1254, and Łukasz in Windows-1250.
    @Test(arguments: [[0x41, 0x79, 0xFE, 0x65], [0xA3, 0x75, 0x6B, 0x61, 0x73, 0x7A]] as [[UInt8]])
    func aWindowsEncodingIsRefused(name: [UInt8]) {
        let file: [UInt8] = Array("Student;ID;Section\r\n".utf8) + name + Array(";17;A\r\n".utf8)
        let error = #expect(throws: PlainError.self) { try Roster(bytes: file, name: "list.csv") }
        #expect(error?.message.hasPrefix("list.csv: line 2 is not encoded as UTF-8. Save it as UTF-8") == true)
    }

    private func plan(_ text: String, _ choices: ImportChoices = ImportChoices()) throws -> ImportPlan {
        let row = Gradebook.Row(id: "1", name: "Bo Chen", scores: ["t/base": .init(points: 2, of: 3)])
        let gradebook = Gradebook(labs: [.init(id: "t/base", title: "Basics", maxPoints: 3)], rows: [row])
        return ImportPlan(gradebook, roster: try roster(text), choices: choices)
    }

    @Test(
        "Names and ID numbers are found by their titles, and e-mail addresses also by their form",
        arguments: [
            "Nome,Sobrenome,Número de identificação,Instituição,Endereço de email",
            "Imię,Nazwisko,Numer ID,Instytucja,Adres e-mail", "名,姓,学号,机构,电子邮件地址",
            "Nom,Cognoms,Número ID,Institució,Adreça electrònica",
        ])
    func languages(header: String) throws {
        let text =
            "Course 1\n\(header),X: t/base (Y)\nBo,Chen,s1,Uni,Bo@example.org,-\nAl,Roy,s2,Uni,al@example.org,-\n"
        let entry = try #require(roster(text).entries.first)
        #expect(entry.key == "bo@example.org" && entry.name == "Bo Chen")
        #expect(try plan(text).table().rows.dropFirst() == [["Bo", "Chen", "s1", "Bo@example.org", "2"]])
    }

    @Test("An export in another language survives moved columns, added rows and formatted numbers")
    func edited() throws {
        let text = """
            Adres e-mail;Instytucja;Nazwisko;Imię;Ostatnio pobrane;t/base (Rzeczywista)
            bo@example.org;Uni;Chen;Bo;1.790.582.400;-
            al@example.org;Uni;Roy;Al;1.790.582.400;1,00
            ;;Razem;;;1,00
            """
        #expect(try plan(text).table().rows[1] == ["bo@example.org", "Chen", "Bo", "2", "1790582400"])
    }

    @Test("Canvas's maximum is found whatever its row is called")
    func maximum() throws {
        let text = "Student,ID,Section,t/base (1)\n,,,Manual Posting\nMögliche Punkte,,,30\nBo Chen,1,A,"
        #expect(try plan(text).table().rows.dropFirst().map(\.last) == ["30", "20"])
    }

    @Test("Cells may be separated by colons")
    func colons() throws {
        let text =
            "\"First name\":\"Last name\":\"Email address\":\"Assignment: t/base (Real)\"\nBo:Chen:bo@example.org:-"
        #expect(
            try plan(text).table().csv
                == "First name,Last name,Email address,Assignment: t/base (Real)\nBo,Chen,bo@example.org,2\n")
    }

    @Test("Percentages are never written to or copied", arguments: ["Percentage", "Yüzde"])
    func percentages(format: String) throws {
        let export = { (grade: String) in
            "First name,Last name,Email address,t/base (\(format)),Total (\(format))\nBo,Chen,bo@example.org,\(grade),5 %"
        }
        #expect(failure { try plan(export("50.00 %")).table() }.hasSuffix("again with the display type Real."))
        #expect(try plan(export("-")).table().rows.map(\.last) == ["t/base", "2"])
    }

    @Test("Keys are unique, and survive an export with other columns in another order")
    func keys() throws {
        let first = try roster("First name,Last name,ID number,Email address\nBo,Chen,7,bo@example.org\nA,B,,\nA,B,,")
        let second = try roster("Email address,Last name,First name\nBO@example.org,Chen,Bo\nBO@example.org,Chen,Bo")
        #expect(Set(first.entries.map(\.key)).count == 3 && second.entries.count == 1)
        #expect(second.entry(key: first.entries[0].key)?.displayName == "Bo Chen")
    }

    @Test("Errors name the cause and no option")
    func errors() {
        let header = "First name,Last name,Email address\n"
        let causes = [
            "\n\n": "is empty", "Bo,Chen,bo@example.org\n": "has no header row",
            header + String(repeating: "x,", count: 2_001): "line 2 has more than 2000 columns",
            header + String(repeating: "x\n", count: 50_001): "has more than 50000 rows",
            String(repeating: "x", count: Roster.maxBytes + 1): "is larger than 4 MiB",
        ]
        for (text, cause) in causes {
            let message = failure { try roster(text) }
            #expect(message.contains(cause) && !message.contains("--"), "\(message)")
        }
    }

    @Test("A plan reports an unclear column with its candidates, and a choice resolves it")
    func columns() throws {
        let text = """
            Student,ID,Section,Quiz: Basics (1),Lab: Basics (2),Final Score
            Points Possible,,,5,6,(read only)
            "Chen, Bo",1,A,,5.00,50
            """
        let unclear = try plan(text)
        #expect(unclear.columns[0].target == .undecided && unclear.problems.count == 1)
        #expect(unclear.columns[0].candidates == unclear.roster.gradeColumns)
        var choices = ImportChoices()
        choices.columns["t/base"] = .existing(4)
        let kept = try plan(text, choices)
        #expect(kept.conflicts.map { [$0.old, $0.new] } == [["5.00", "4"]])
        #expect(try kept.table().rows.last?.last == "5.00")
        choices.overwritten = [kept.conflicts[0].id]
        #expect(try plan(text, choices).table().rows.last?.last == "4")
        choices.columns["t/base"] = .skipped
        #expect(try plan(text, choices).table().rows[0] == ["Student", "ID", "Section"])
    }

    @Test("Nothing that is copied from an export becomes a formula")
    func formulas() throws {
        let text = "First name,Last name,Email address,ID number,t/base (Real)\nBo,Chen,bo@example.org,=1+1,@SUM(A1)"
        #expect(try plan(text).table().rows[1] == ["Bo", "Chen", "bo@example.org", "'=1+1", "2"])
    }
}
