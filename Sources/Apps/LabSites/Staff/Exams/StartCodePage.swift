import Classroom
import LabServer
import LabViews
import Storage

/// The projector's page with an exam's start code. It updates itself when somebody replaces the code.
struct StartCodePage {
    let target: ExamRequest

    var html: String {
        let request = target.request
        guard let code = target.exam.startCode else { return MessagePage.markup("This exam has no start code.") }
        let path = target.path(ClassAddress.startCodePart)
        let content: Markup = """
            <h1><bdi>\(target.title)</bdi></h1>
            <dl class="join-steps"><div><dt>Start code</dt><dd class="code" translate="no">\(code.description)</dd></div></dl>
            <p class="joined">\(target.schedule.sittings(of: target.exam).count) started</p>
            <form class="buttons" method="post" action="\(url: path)">
              <button\(request.disabledAfterEnd)>Replace the code</button>
            </form>
            """
        return PageFrame.page(
            "Start code", style: "class projector",
            head: """
                <link rel="stylesheet" href="\(url: PageFiles.address("class.css"))">
                <script type="module" src="\(url: PageFiles.address(LiveRegion.script))"></script>
                """,
            "<main id=\"content\">\(LiveRegion(path, request.labClass, now: request.now).markup(content))</main>")
    }
}
