import Classroom
import LTI
import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews
import Wording

/// The labs of a class by course, for an instructor to choose from inside the platform's frame.
struct LabPickerPage {
    struct ListedExam {
        let id: String
        let title: String
        let points: Double
        let minutes: Int
    }

    let selection: LabSelection
    let catalogue: Catalogue
    let groups: [LabGroup]
    let exams: [ListedExam]

    private var isMultiple: Bool { selection.request.acceptsMultiple }

    func html(problem: String? = nil) -> String {
        let groups: [(offset: Int, element: LabGroup)] = Array(groups.enumerated())
        let title: String = isMultiple ? "Choose labs" : "Choose a lab"
        let links: [Markup] = groups.map {
            """
            <li><a href="#group-\($0.offset)"><span>\($0.element.title)</span>
              <span class="count">\($0.element.labs.count)</span></a></li>
            """
        }
        let head: Markup = """
            <link rel="stylesheet" href="\(url: PageFiles.address("lab-picker.css"))">
            <script type="module" src="\(url: PageFiles.address("lab-picker.js"))"></script>
            """
        return PageFrame.page(
            title, style: "lab-picker", head: head,
            """
            <form method="post" action="\(url: DeepLinkRoutes.path)">
              <input type="hidden" name="platform" value="\(String(selection.platform.id))">
              <input type="hidden" name="ticket" value="\(selection.ticket)">
              <header class="bar"><span class="logo">\(Logo.picture)</span><h1>\(title)</h1>
                <p class="dim">for \(selection.labClass.name)</p>
                <input type="search" id="filter" placeholder="Filter labs" aria-label="Filter labs" hidden>
              </header>
              <nav aria-label="Courses"><ul role="list">\(links)</ul></nav>
              <main id="content">
                \(if: !exams.isEmpty, examSection)\(groups.map { section($0.element, number: $0.offset) })
                <p id="no-labs"\(if: !groups.isEmpty, " hidden")>No labs found.</p>
              </main>
              <footer>
                \(problem.map { "<p id=\"summary\" class=\"error\" role=\"alert\">\($0)</p>" } ?? hint)
                <button class="main" id="add" name="do" value="add">\(isMultiple ? "Add labs" : "Add lab")</button>
                <button name="do" value="cancel">Cancel</button>
              </footer>
            </form>
            """)
    }

    private var hint: Markup {
        let subject: String = isMultiple ? "Each lab" : "The lab"
        let result: String = selection.request.acceptsLineItem ? "a link with a gradebook column" : "a link"
        return "<p id=\"summary\" role=\"status\">\(subject) becomes \(result).</p>"
    }

    private func section(_ group: LabGroup, number: Int) -> Markup {
        let labs: [ListedLab] = group.labs.compactMap { catalogue.labs[$0] }.map(ListedLab.init(linking:))
        return """
            <section id="group-\(number)">
              <div class="course"><h2>\(group.title)</h2>
                \(if: isMultiple && labs.count > 1, "<button type=\"button\" class=\"small\" hidden>Select all</button>")
              </div>
              <ul class="card" role="list">\(labs.map(row))</ul>
            </section>
            """
    }

    private var examSection: Markup {
        let rows = exams.map { exam -> Markup in
            """
            <li><label>
              <input type="\(isMultiple ? "checkbox" : "radio")" name="lab" value="\(exam.id)"
                data-points="\(Points.text(exam.points))" data-minutes="\(exam.minutes)">
              <span class="thumbnail">\(Logo.picture)</span><span class="about"><b><bdi>\(exam.title)</bdi></b></span>
              <span class="figures"><b>\(Points.counted(exam.points))</b></span>
            </label></li>
            """
        }
        return
            "<section id=\"exams\"><div class=\"course\"><h2>Exams</h2></div><ul class=\"card\" role=\"list\">\(rows)</ul></section>"
    }

    private func row(_ lab: ListedLab) -> Markup {
        // Other thumbnails need a session, which a frame does not have.
        let picture: Markup =
            !catalogue.bundledLabs.contains(lab.id)
            ? Logo.picture : "<img src=\"\(url: lab.thumbnailPath)\" alt=\"\" loading=\"lazy\">"
        return """
            <li><label>
              <input type="\(isMultiple ? "checkbox" : "radio")" name="lab" value="\(lab.id)"
                data-points="\(lab.points)" data-minutes="\(lab.minutes)">
              <span class="thumbnail">\(picture)</span>
              <span class="about"><b>\(lab.markedTitle)</b> <span class="dim">\(lab.description)</span></span>
              <span class="figures"><b>\(lab.points > 0 ? counted(lab.points, "point") : "Not graded")</b>
                <span class="dim">\(lab.minutes) min</span></span>
            </label><a class="guide-link" target="_blank" href="\(url: ClassAddress(selection.labClass).guide(to: lab.id))">Guide</a></li>
            """
    }
}

extension ListedLab {
    /// Uses the points of the mode in which a link opens the lab.
    init(linking lab: Lab) {
        self.init(lab, address: LabAddress(lab, in: nil))
        points = address.mode.counts ? lab.classPoints(in: address.mode.rawValue) : 0
    }
}
