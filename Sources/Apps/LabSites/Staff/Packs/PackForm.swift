import Classroom
import LabFormat
import LabHosting
import LabLibrary
import LabServer
import LabViews
import Wording

/// The forms for uploading and removing a pack.
enum PackForm {
    static let limit = UploadLimit(bytes: PackLimits.maxBytes)

    static func upload(_ label: String, to address: ClassAddress, style: String = "", hint: Markup? = nil) -> Markup {
        """
        <form class="file-form" method="post" action="\(url: address.path("packs"))" enctype="multipart/form-data">
          <label class="field"><span>\(label)</span><input type="file" name="pack" required\(limit.attributes)></label>
          <button\(class: style)>Upload</button>
          \(hint.map { "<p class=\"dim\">\($0)</p>" })
        </form>
        """
    }

    static func button(
        _ action: PackRoutes.Action, _ title: String, style: String = "", for pack: UploadedPack
    ) -> Markup {
        """
        <form method="post" action="\(url: ClassAddress(id: pack.classID).pack(pack.id))">
          \(Decision.previewField)\(Markup.submit(action, title, style: style))</form>
        """
    }

    static func removal(of pack: UploadedPack, _ request: ClassRequest) -> Confirmation {
        Confirmation(
            title: "Remove \u{201C}\(pack.name)\u{201D}?",
            details: """
                <ul>
                  <li>Learners lose access to its \(pack.contents), even if they are working on them.</li>
                  <li>Their work and grades are kept. You can still review, verify and export them.</li>
                  <li>If you upload the pack again, learners continue where they stopped.</li>
                </ul>
                """,
            button: "Remove", action: request.address.pack(pack.id), fields: [("do", PackRoutes.Action.remove.rawValue)]
        )
    }
}

extension UploadedPack {
    /// Such as "3 labs and 1 course".
    var contents: String {
        let counts: [(Int, String)] = [(report?.labs.count ?? 0, "lab"), (report?.courses.count ?? 0, "course")]
        return listed(counts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) })
    }

    var tag: Markup {
        switch state {
        case .receiving, .pending: "<span class=\"tag on\">Being checked</span>"
        case .unconfirmed: "<span class=\"tag bad\">Needs confirmation</span>"
        case .rejected: "<span class=\"tag bad\">Not accepted</span>"
        case .current: "<span class=\"tag good\">Available</span>"
        case .retired: "<span class=\"tag\">Replaced</span>"
        }
    }
}

extension PackReport {
    /// The pack's labs, and the server's labs that its courses include.
    func allLabs(in catalogue: Catalogue) -> [String] {
        let included = Set(courses.compactMap(catalogue.course).flatMap { $0.labs.map(\.lab.name) })
        return catalogue.orderedLabs.filter { included.contains($0) || labs.contains($0) }
    }
}
