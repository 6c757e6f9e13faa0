import Hummingbird
import LabViews

/// Tells a newcomer to save their personal link, if joining has led straight to a lab instead of the catalogue.
enum LinkReminder {
    private static let cookieName = "shardlab-new"
    private static let seconds = 10 * 60

    static func cookie(_ context: SiteContext) -> Cookie {
        context.siteURL.cookie(cookieName, value: "1", maxAge: seconds)
    }

    static func isDue(_ request: Request) -> Bool { request.cookies[cookieName] != nil }

    /// A lab's page is compressed, so it cannot show the link itself.
    static var markup: Markup {
        """
        <p class="notice" id="link-reminder">To return on another device, <a
          href="\(url: AccountRoutes.path)#personal-link" target="_blank">save your personal link</a>.</p>
        """
    }
}
