package import Classroom
package import LabViews

/// The part of a page that `live.js` keeps up to date by loading `source` again.
package struct LiveRegion {
    private let source: String
    /// When the page was rendered, such as "10:41".
    private let time: String

    package static let script = "live.js"

    package init(_ source: String, _ labClass: LabClass, now: Int64) {
        self.source = source
        time = ClassDate(timeZone: labClass.timeZone).time(now)
    }

    package func markup(_ content: Markup) -> Markup {
        """
        <div class="stack" id="live" data-source="\(url: source)" data-time="\(time)">
          <p class="notice bad" id="connection" role="alert" data-keep></p>
          \(content)
        </div>
        """
    }

    /// The script replaces the link with the button.
    package var controls: Markup {
        """
        <span id="updating" data-keep>
          <a class="button" href="\(url: source)" title="Last updated at \(time)">Refresh</a>
          <button type="button" class="quiet" hidden>Pause updates</button>
        </span>
        """
    }
}
