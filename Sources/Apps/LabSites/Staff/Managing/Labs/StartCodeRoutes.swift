import Classroom
import Hummingbird
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// The projector's page with an exam's start code. Assistants supervise rooms too, so they can replace the code.
struct StartCodeRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider

    private static let route = "\(ClassAddress.route)/start-code/:topic/:name"

    func add(to router: SiteRouter) {
        router.get(Self.route, for: .assistant, skipping: .hiddenNames) { _, context in
            try await services.handle(context, labs: labs) { .page(try Self.page($0)) }
        }
        router.post(Self.route, for: .assistant) { _, context in
            try await services.handle(context, labs: labs) { request in
                let lab = context.labID ?? ""
                try request.classes.replaceStartCode(of: lab, in: request.labClass.id)
                return .seeOther(request.address.startCode(of: lab))
            }
        }
    }

    private static func page(_ request: ClassRequest) throws -> String {
        let lab = request.context.labID ?? ""
        let assignments = try request.classes.schedule(of: request.labClass).assignments
        guard let code = assignments[lab]?.startCode else {
            return MessagePage.markup("This lab does not require a start code.")
        }
        let titles = request.catalogue.orderedLabs.filter { assignments[$0]?.startCode == code }.map {
            "\u{201C}\(request.catalogue.title(ofLab: $0))\u{201D}"
        }
        // The screen is probably still projected when this link is followed.
        let back = request.address.path("", [("lab", lab), ("names", "hidden")])
        return PageFrame.page(
            "Start code", style: "class projector",
            head: "<link rel=\"stylesheet\" href=\"\(url: PageFiles.address("class.css"))\">",
            """
            <main id="content"><div id="live" class="stack">
              <h1>\(request.labClass.name)</h1>
              <dl class="join-steps"><div><dt>Start code</dt><dd class="code" translate="no">\(code.description)</dd></div></dl>
              <p class="joined">For \(listed(titles))</p>
              <form class="buttons" method="post" action="\(url: request.address.startCode(of: lab))">
                <a class="button" href="\(url: back)">Dashboard, without names</a>
                <button\(request.disabledAfterEnd)>Replace the code</button>
              </form>
            </div></main>
            """)
    }
}
