import Classroom
import LabHosting
import LabViews

/// Tells the staff which labs of their class differ from the server's files.
struct SavedLabsNotice {
    let labs: [SavedLab]
    let membership: Membership

    var markup: Markup { "\(labs.map(notice))" }

    private func notice(for lab: SavedLab) -> Markup {
        guard !lab.hasErrors else {
            return """
                <p class="notice">\u{201C}\(lab.title)\u{201D} was saved with errors, so learners keep its previous version.
                To see them, run <code>shardlab lint \(lab.id)</code>.</p>
                """
        }
        let path = ClassAddress(membership.labClass).path("load/\(lab.id)")
        let action: Markup = membership.role >= .instructor ? "<button>Load</button>" : "An instructor can load it."
        return """
            <form class="notice buttons" method="post" action="\(url: path)">
              <span>\u{201C}\(lab.title)\u{201D} was saved. Learners still have its previous version.</span> \(action)
            </form>
            """
    }
}
