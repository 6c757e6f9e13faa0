import Classroom
import Grading
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// The form for submissions that were made elsewhere, and the list of those that the class has.
struct UploadsPage {
    let membership: Membership
    let uploads: [Upload]
    /// The people on the roster who have files here, but have not joined.
    let absent: [Roster.Entry]
    let names: [PersonID: String]
    let schedule: Schedule
    let progress: ReplayProgress
    let catalogue: Catalogue

    private var labClass: LabClass { membership.labClass }
    private var address: ClassAddress { ClassAddress(labClass) }

    func html(notice: Notice?) -> String {
        let meter = ReplayMeter(progress, of: .uploads, in: labClass)
        return ClassFrame(membership: membership, tab: .gradebook).page(
            "Uploads", script: meter == nil ? nil : ReplayMeter.script, notice: notice,
            """
            \(address.backLink())
            <div class="page-head"><h1>Uploads</h1></div>
            <p class="lede">For work that was done elsewhere. Work on this server needs no upload.</p>
            \(meter?.card ?? (membership.canGrade ? form : ""))
            \(if: membership.canGrade && meter == nil && !absent.isEmpty, absentForm)
            \(uploads.isEmpty ? "<p class=\"card empty\">No uploads yet.</p>" : list)
            """)
    }

    private var form: Markup {
        let limit = UploadLimit(bytes: UploadUnpacker.maxUploadBytes)
        return """
            <form class="card box file-form" method="post" action="\(url: address.path("uploads"))" enctype="multipart/form-data">
              <label class="field"><span>Submissions or archives</span>
                <input type="file" name="files" multiple required aria-describedby="limits"\(limit.attributes)></label>
              <button class="main">Upload</button>
              <p class="dim" id="limits">You can also upload the zip file from Canvas or Moodle.
                An upload is limited to \(limit.description)
                (\(UploadUnpacker.maxUnpackedBytes >> 20) MiB unpacked) and \(UploadUnpacker.maxFiles) files.</p>
            </form>
            """
    }

    private var absentForm: Markup {
        """
        <form class="card box" method="post" action="\(url: address.path("uploads/learners"))">
          <h2>On the roster, but not in the class</h2>
          <p class="dim">\(absent.map(\.label).joined(separator: ", "))</p>
          \(Decision.previewField)<button>Add \(counted(absent.count, "learner")) and assign their files</button>
        </form>
        """
    }

    private var list: Markup {
        let rows = uploads.map { (state: UploadState($0, in: schedule), upload: $0) }
            .sorted { ($0.state, $1.upload.id) < ($1.state, $0.upload.id) }
        let clear: Markup = """
            <form method="post" action="\(url: address.path("uploads/refused"))">
              <button class="small danger">Delete refused files</button></form>
            """
        let setting: Markup = """
            <p class="dim">Work from home was not started in this class, so learners could have known its values in
              advance. Count individual files here, or all of them in
              <a href="\(url: address.path("settings"))">Settings</a>.</p>
            """
        let hasHomeWork = rows.contains { $0.state == .fromHome && $0.upload.doubt(in: schedule) == nil }
        let hasRefused = rows.contains { $0.state == .refused }
        return """
            <section class="card listing">
              <header><h2 id="files">\(counted(uploads.count, "file"))</h2>\(if: membership.canGrade && hasRefused, clear)\(if: membership.canGrade && hasHomeWork, setting)</header>
              <div class="sheet" tabindex="0" role="region" aria-labelledby="files"><table>
                <thead><tr><th scope="col">File</th><th scope="col">Learner</th><th scope="col">Lab</th>
                  <th scope="col" class="number">Points</th><th scope="col">Status</th><td></td></tr></thead>
                <tbody>\(rows.map(row))</tbody>
              </table></div>
            </section>
            """
    }

    private func row(_ state: UploadState, _ upload: Upload) -> Markup {
        let result = upload.result
        let best = result?.attempts.first
        let learner: Markup =
            upload.person.flatMap { names[$0] }.map(Markup.text)
            ?? "<span class=\"dim\">\(result?.learner ?? "")</span>"
        let points: String = best?.pointsText ?? ""
        let note: String =
            upload.doubt(in: schedule) ?? result?.problem ?? (best?.isFromHome == true ? "from home" : "")
        return """
            <tr id="upload-\(upload.id)">
              <th scope="row" class="file-name"><a href="\(url: address.upload(upload.id))">\(upload.shortName)</a></th>
              <td>\(learner)</td><td>\(result?.lab.map(catalogue.title) ?? "")</td><td class="number">\(points)</td>
              <td class="wrap">\(state.tag) <span class="dim">\(note)</span></td>
              <td class="number">\(if: membership.canGrade, action(state, upload))</td>
            </tr>
            """
    }

    private func action(_ state: UploadState, _ upload: Upload) -> Markup {
        switch state {
        case .unmatched: "<a class=\"button small\" href=\"\(url: address.upload(upload.id))\">Choose learner</a>"
        case .fromHome:
            """
            <form method="post" action="\(url: address.upload(upload.id))">
              \(Decision.previewField)\(Markup.hidden("do", "decide"))
              <button class="small" name="counts" value="yes">Count it</button></form>
            """
        default: ""
        }
    }
}

extension Upload {
    /// Without the outermost archive, which most files share.
    var shortName: String { fileName.split(separator: "/", maxSplits: 1).last.map(String.init) ?? "Unnamed file" }
}
