import Classroom
import Foundation
import Grading
import TestSupport
import Testing

@Suite("A roster's columns are recognised by the words of their titles")
struct RosterLayoutTests {
    /// Each has Learner A with the ID 101, and Learner B with 102.
    private static let layouts: [String] = [
        "Student Name,ID,Standing,Email Address\n\"A, Learner\",101,Probation,a@example.org\n\"B, Learner\",102,Good,",
        "Term,CRN,Student Last Name,Student First Name,Student ID,Email\n"
            + "Spring,7,A,Learner,101,a@example.org\nSpring,7,B,Learner,102,b@example.org",
        "Familienname;Vorname;Matrikelnummer\r\nA;Learner;101\r\nB;Learner;102\r\n;;\r\nAnzahl: 2;;\r\n",
        "Student Name,Student ID\nLearner A,101\nLearner B,102\nTotal enrolled: 120",
        "ID,LastName,FirstName,Email\n101,A,Learner,a@example.org\n102,B,Learner,b@example.org\n2 students,,,",
        "\u{FEFF}Name,SID\r\nLearner A,101\r\nLearner B,102\r\nTotal,2\r\n",
        "UIN\tLAST_NAME\tFIRST_NAME\tMIDDLE_NAME\n101\tA\tLearner\tX\n102\tB\tLearner\t",
        "Class list,,\nName:,Databases,\n,,\nNo.,Student #,Student's name\n1,101,Learner A\n2,102,Learner B",
        "sep=;\nName;Vorname;Matrikel-Nr.\nA;Learner;101\nB;Learner;102",
        "Nombre,Primer apellido,ID\nLearner,A,101\nLearner,B,102", "Nom,Prénom(s),ID\nA,Learner,101\nB,Learner,102",
        "Name,Surname,Student No.\nLearner,A,101\nLearner,B,102",
        "Name,First name,StudentID\nLearner A,Learner,101\nLearner B,Learner,102",
        "Course Name,Advisor Name,Advisor Email,Name of Student,EMPLID\n"
            + "Databases,Advisor Z,z@example.org,Learner A,101\nDatabases,Advisor Z,z@example.org,Learner B,102",
        "Full name,Last,First,Section ID,User ID\nLearner X A,A,Learner,7,101\nLearner Y B,B,Learner,7,102",
        ",Nom,Prénom,Numéro étudiant,\n,A,Learner,101,\n,Nom,Prénom,Numéro étudiant,\n,B,Learner,102,",
        "\"Last\nname\", First  name ,ID,Quiz\nA,Learner,101,3\nB,Learner,102,4\nAverage,,,3.5",
        "Name,ID\nLearner A,101\nPage 1 of 2\nName,ID\nLearner B,102\n10/01/2027 9:15 AM\nEnd of report,Page 2 of 2",
        "ID;Name;Standing\n101;Learner A;Good\n102;Learner B;Good\n10.01.2027;Seite 1 von 1;Datenbanken\n;1 of 1",
    ]

    private func roster(_ text: String) throws -> Roster { try Roster(bytes: Array(text.utf8), name: "list.csv") }

    @Test(arguments: layouts)
    func readsThePeople(layout: String) throws {
        let entries = try roster(layout).entries
        #expect(entries.map(\.displayName) == ["Learner A", "Learner B"])
        #expect(entries.map(\.identifiers.last) == ["101", "102"])
        #expect(!entries.contains { $0.hasIdentifier("z@example.org") })
    }

    @Test("A person without an ID, or with a word of a summary in their address, is kept")
    func keepsPeople() throws {
        let entries = try roster("Email,Name\na@students.example.org,Learner A\n,Learner B").entries
        #expect(entries.map(\.name) == ["Learner A", "Learner B"])
    }

    @Test(
        "Names are never guessed",
        arguments: [
            "Kin,Called,Email\nA,Learner,a@example.org", "Term,Surname,Email\nSpring,A,a@example.org",
            "Name,Student Name,ID\nDatabases,Learner A,101", "Student,Email\n101,a@example.org",
            "First name,Last name,Last name,ID\nLearner,A,B,101", "Name;Rufname;Matrikelnummer\nA;Learner;101",
        ])
    func refusesAmbiguousNames(layout: String) {
        #expect(failure { try roster(layout) }.hasPrefix("Cannot tell which column of list.csv has the names."))
    }

    @Test("Page is also a name")
    func keepsPage() throws {
        #expect(try roster("Name,ID\nLearner Page,101\nPage Learner,").entries.count == 2)
    }

    @Test("A stored roster with one-word names beside an unknown title keeps its people")
    func storedNames() throws {
        let file = RosterFile(name: "list.csv", bytes: Array("Name,Standing,ID\nLearner,Good,101".utf8), uploaded: 0)
        #expect(try Roster(file).entries.map(\.name) == ["Learner"])
    }

    @Test func oneColumnCannotHoldNamesAndIdentifiers() throws {
        let file = try temporaryFolder().appending(path: "list.csv")
        try Data("Who,Badge\nLearner A,101".utf8).write(to: file)
        let message = failure { try Roster(path: file.path, nameColumns: ["1"], idColumns: ["1"]) }
        #expect(message.hasPrefix("The column \"Who\" was passed to both --name-column and --id-column."))
    }

    @Test("A title that earlier releases did not know leaves the key of a stored match as it is")
    func storedKey() throws {
        let entries = try roster("First name,Last name,UID,Username\nLearner,A,101,first").entries
        #expect(entries.map(\.key) == ["first"])
    }

    @Test("Choosing an identifier keeps the columns that Canvas needs")
    func canvasIdentifier() throws {
        let folder = try temporaryFolder()
        let file = folder.appending(path: "export.csv")
        try Data("Student,ID,SIS Login ID,Section\nLearner A,101,first,One".utf8).write(to: file)
        #expect(try Roster(path: file.path, idColumns: ["SIS Login ID"]).platform == .canvas)
    }

    @Test("A Moodle export with unknown titles that an earlier release stored keeps its people")
    func storedExport() throws {
        let file = RosterFile(
            name: "list.csv", bytes: Array("ชื่อ,นามสกุล,อีเมล\nLearner,A,a@example.org".utf8), uploaded: 0)
        let entries = try Roster(file).entries
        #expect(entries.map(\.displayName) == ["Learner A"])
        #expect(entries.map(\.identifiers) == [["a@example.org"]])
    }
}
