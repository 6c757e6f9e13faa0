import Classroom
import LabServer
import LabViews

/// The packs of a class, above its labs.
struct PackList {
    private let request: ClassRequest
    private let packs: [UploadedPack]

    init(_ request: ClassRequest) throws {
        self.request = request
        packs = try request.classes.packs(in: request.labClass.id).filter { $0.state != .retired }
            .sorted { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    var markup: Markup {
        let hint: Markup = """
            Upload a file from <code>shardlab pack</code>, or a zip file of your labs folder. It is linted and tested
            before this class sees it.
            """
        return """
            <section class="card listing packs" id="packs" aria-labelledby="packs-title">
              <header><h2 id="packs-title">Your own labs</h2>
                <p class="dim">\(hint)</p></header>
              \(if: !packs.isEmpty, "<ul role=\"list\">\(packs.map(row))</ul>")
              \(if: request.labClass.ended == nil, "<footer>\(PackForm.upload("Pack or zip file", to: request.address))</footer>")
            </section>
            """
    }

    private func row(_ pack: UploadedPack) -> Markup {
        let facts: String = pack.state == .current ? pack.contents : pack.fileName
        return """
            <li><a href="\(url: request.address.pack(pack.id))">\(pack.name)</a>\(pack.tag)
              <span class="dim">\(facts)</span><span class="dim end">\(request.dates.text(pack.uploaded))</span></li>
            """
    }
}
