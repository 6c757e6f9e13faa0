import LabViews
import Progress

/// Asks for a learner's name.
struct JoinPage {
    let isOwner: Bool
    /// The id of the lab whose thumbnail is shown.
    let firstLab: String?
    /// The name that was entered before.
    let name: String
    /// Why that name was rejected.
    let problem: String?

    func markup() -> String {
        let purpose =
            isOwner
            ? "Your name appears on the work that you submit."
            : "Your instructor will see this name. You will get a personal link for returning to your work."
        let picture: Markup? = firstLab.map {
            "<img src=\"\(LabAddress(lab: $0).path(Thumbnails.fileName))\" alt=\"\">"
        }
        return SiteFrame.page(
            "Your name", learner: nil, style: "single",
            """
            <div class="dialog card">
              \(picture)
              <h1>Welcome to ShardLab</h1>
              <p class="lead">Learn how databases and services scale. Each lab gives you a cluster of your own:
                grow it, break it, and watch what happens.</p>
              \(problem.map { "<p class=\"notice\" role=\"alert\">\($0)</p>" })
              <form class="join" method="post" action="/name">
                <label for="name">Name</label>
                <input id="name" name="name" value="\(name)" autocomplete="name" required
                  maxlength="\(LearnerName.maxLength)" aria-describedby="why">
                <button class="main">\(isOwner ? "Start" : "Join")</button>
              </form>
              <p class="note" id="why">\(purpose)</p>
            </div>
            """)
    }
}
