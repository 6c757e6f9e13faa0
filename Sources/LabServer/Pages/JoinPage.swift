import LabViews
import Progress

/// Asks for a learner's name.
enum JoinPage {
    /// - Parameters:
    ///   - name: The name that was entered before.
    ///   - problem: Why that name was rejected.
    static func markup(isOwner: Bool, name: String = "", problem: String? = nil) -> String {
        let purpose =
            isOwner
            ? "Your name appears on the work that you submit."
            : "Your instructor will see this name. You will get a personal link for returning to your work."
        return PageFrame.page(
            "Your name",
            """
            <main id="content">
              <h1>Welcome to ShardLab</h1>
              <p>Learn how databases and services scale. Each lab gives you your own cluster to experiment with.</p>
              \(problem.map { "<p class=\"notice\" role=\"alert\">\($0)</p>" })
              <form method="post" action="/name">
                <label for="name">Name</label>
                <input id="name" name="name" value="\(name)" autocomplete="name" required
                  maxlength="\(LearnerName.maxLength)" aria-describedby="why">
                <p class="dim" id="why">\(purpose)</p>
                <button class="main">\(isOwner ? "Start" : "Join")</button>
              </form>
            </main>
            """)
    }
}
