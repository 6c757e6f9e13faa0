import Classroom
import Grading
import LabServer
import LabViews
import Storage
import Wording

/// The forms beside the list of people.
struct PeopleBoxes {
    private typealias Action = PeopleForm.Action

    let request: ClassRequest

    private var path: String { request.address.path("people") }

    func adding() throws -> Markup {
        .box(
            "Add a person", id: "add",
            """
            <form method="post" action="\(url: path)">
              \(Markup.nameField(value: request.fields["name"] ?? ""))
              <div class="field-row">\(roleField)\(Markup.submit(Action.add, "Add", style: "main"))</div>
            </form>
            <p class="dim">You will get a personal link to give them.</p>
            \(try existing())
            """)
    }

    private var roleField: Markup {
        let options: [Markup] = request.grantableRoles.filter { $0 < .administrator }.map {
            .option($0.title, value: $0.rawValue, isSelected: $0.rawValue == request.fields["role"])
        }
        return "<label class=\"field\"><span>Role</span><select name=\"role\">\(options)</select></label>"
    }

    /// Only administrators see who else is on the server.
    private func existing() throws -> Markup? {
        guard request.visitor.isAdministrator else { return nil }
        let staff = try request.classes.staff(outside: request.labClass.id)
        let others = try request.classes.peopleWithoutClass()
        if staff.isEmpty && others.isEmpty { return nil }
        return """
            <details><summary>Someone who is already on this server</summary>
              <form method="post" action="\(url: path)">
                <label class="field"><span>Person</span>
                  <select name="person">
                    \(if: !staff.isEmpty, "<optgroup label=\"Staff of other classes\">\(Markup.options(staff))</optgroup>")
                    \(if: !others.isEmpty, "<optgroup label=\"Without a class\">\(Markup.options(others))</optgroup>")
                  </select>
                </label>
                <div class="field-row">\(roleField)\(Markup.submit(Action.addExisting, "Add to class"))</div>
              </form>
            </details>
            """
    }

    func roster(_ stored: ClassRoster?) -> Markup {
        guard let stored else {
            return .box(
                "Roster",
                """
                <p class="dim">Upload the gradebook export from Canvas or Moodle to see who has not joined, and to download
                  grades that you can import there.</p>
                \(upload(button: "Upload"))
                """)
        }
        let contents: String =
            stored.roster.map { "\($0.platformName), \(counted($0.entries.count, "person", plural: "people"))" }
            ?? "This file cannot be read. Upload a new export"
        return .box(
            "Roster",
            """
            <p><b>\(stored.file.name)</b><br>
              <span class="dim">\(contents)<br>Uploaded \(request.dates.text(stored.file.uploaded))</span></p>
            <form method="post" action="\(url: path)">\(Markup.submit(Action.removeRoster, "Remove roster", style: "danger"))</form>
            <details><summary>Replace it with a newer export</summary>\(upload(button: "Replace"))</details>
            """)
    }

    private func upload(button: String) -> Markup {
        let limit = UploadLimit(bytes: Roster.maxBytes)
        return """
            <form method="post" action="\(url: request.address.path("roster"))" enctype="multipart/form-data">
              <label class="field"><span>CSV file <span class="dim">up to \(limit.description)</span></span>
                <input type="file" name="roster" accept=".csv,.tsv,.txt" required\(limit.attributes)>
              </label>
              <button>\(button)</button>
            </form>
            """
    }
}
