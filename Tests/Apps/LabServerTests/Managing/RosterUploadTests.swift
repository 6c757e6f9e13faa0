import Classroom
import Grading
import Testing

@Suite("An uploaded roster is shown before it is stored")
struct RosterUploadTests {
    private let site: ManagedSite

    init() throws { site = try ManagedSite() }

    private func stored() throws -> [String]? {
        try site.classes.roster(of: site.classID).map { try Roster($0).entries.map(\.label) }
    }

    private func submit(_ page: Site.Answer, roles: [String]? = nil) async throws -> Site.Answer {
        try await site.site.submitRoster(page, roles: roles, headers: site.instructor.headers)
    }

    @Test("The preview lists the people and the skipped rows as text, and saving keeps the file as it is")
    func recognized() async throws {
        let text = "Student Name;SID;<i>Standing\r\n\"A, <b>Learner\";101;Good\r\nTotal <u>enrolled: 1\r\n"
        let page = try await site.previewRoster(Multipart.file(text, named: "<s>.csv"))
        #expect(page.body.contains("<th scope=\"row\">&lt;b&gt;Learner A</th><td>101</td>"))
        #expect(page.body.contains("not a person: Total &lt;u&gt;enrolled: 1"))
        for markup in ["<i>Standing", "<b>Learner", "<u>enrolled", "<s>"] { #expect(!page.body.contains(markup)) }
        #expect(try stored() == nil)

        #expect(try await submit(page).status == 303)
        #expect(try site.classes.roster(of: site.classID)?.bytes == Array(text.utf8))
    }

    @Test("Unknown titles store nothing until the columns are chosen and the people have been shown")
    func chosen() async throws {
        let page = try await site.previewRoster(Multipart.file("Kin;Called;Badge\nA;Learner;101\n"))
        #expect(page.notice?.hasPrefix("Choose one column of full names") == true)
        for roles in [["", "", ""], ["family", "", "id"], ["name", "name", "id"]] {
            #expect(try await submit(submit(page, roles: roles)).notice == page.notice)
        }
        let unidentified = try await submit(page, roles: ["family", "given", ""])
        #expect(try await submit(unidentified).notice?.hasPrefix("Choose a column with IDs") == true)
        #expect(try await submit(page, roles: ["name"]).status == 400)

        let shown = try await submit(page, roles: ["family", "given", "id"])
        #expect(shown.body.contains(">Learner A</th>"))
        #expect(try stored() == nil)
        #expect(try await submit(shown).status == 303)
        #expect(try stored() == ["Learner A (101)"])
    }

    @Test("A choice replaces the recognised columns")
    func corrected() async throws {
        let text = "Name,Goes by,ID,Contact\nCourse 1,Learner A,101,advisor@example.org\n"
        let page = try await site.previewRoster(Multipart.file(text))
        #expect(try await submit(submit(page, roles: ["", "name", "id", ""])).status == 303)
        #expect(try stored() == ["Learner A (101)"])
    }
}
