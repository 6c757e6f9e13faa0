import Classroom
import LabServer
import LabViews

/// The progress of a class's replays. A script keeps it current; without scripts the page reloads.
struct ReplayMeter {
    enum Scope: String {
        case all = "verify"
        case uploads
    }

    static let script = "replays.js"

    private let progress: ReplayProgress
    private let source: String

    /// Nil if there is nothing to wait for.
    init?(_ progress: ReplayProgress, of scope: Scope, in labClass: LabClass) {
        guard scope == .all ? progress.isRunning : progress.pendingUploads > 0 else { return nil }
        self.init(progress, source: ClassAddress(labClass).path("\(scope.rawValue)/progress"))
    }

    /// - Parameter source: The path that returns `meter`, or nothing once the replays are done.
    init(_ progress: ReplayProgress, source: String) { (self.progress, self.source) = (progress, source) }

    var card: Markup {
        """
        <section class="card box">
          <h2 id="replaying">Replaying</h2>
          <div id="replays" data-source="\(url: source)">\(meter)</div>
          <p class="dim">You can leave this page. The replays continue on the server.</p>
          <noscript><meta http-equiv="refresh" content="3"></noscript>
        </section>
        """
    }

    var meter: Markup {
        """
        <progress class="meter" aria-labelledby="replaying" value="\(progress.done)" max="\(progress.total)"></progress>
        <p>\(progress.done) of \(progress.total) done</p>
        """
    }
}
