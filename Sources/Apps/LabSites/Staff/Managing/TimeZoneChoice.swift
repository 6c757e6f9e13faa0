import Classroom
import Foundation
import LabServer
import LabViews

/// The time zones that a class can have.
enum TimeZoneChoice {
    private static let listed: [String] =
        ["UTC"] + TimeZone.knownTimeZoneIdentifiers.filter { $0.contains("/") }.sorted()

    /// Browsers also use older names that are not listed, such as Asia/Calcutta.
    static func isValid(_ name: String) -> Bool {
        name.utf8.count <= 64 && name.wholeMatch(of: #/[A-Za-z][A-Za-z0-9_+\/-]*/#) != nil
            && ZoneRules(named: name) != nil
    }

    static func options(selected: String) -> [Markup] {
        ((listed.contains(selected) ? [] : [selected]) + listed).map {
            .option($0.replacing("_", with: " "), value: $0, isSelected: $0 == selected)
        }
    }

    /// Offers to switch the class's time zone. The page's script shows it if the browser is in another zone.
    static func offer(for labClass: LabClass, on tab: ClassFrame.Tab) -> Markup {
        guard labClass.ended == nil else { return "" }
        return """
            <form class="notice zone-offer" method="post" action="\(url: ClassAddress(labClass).path("settings"))" hidden
              data-class-zone="\(labClass.timeZone)">
              <p>This class uses the time zone \(labClass.timeZone), but your browser uses <b></b>.</p>
              <input type="hidden" name="time-zone" data-browser-zone>\(Markup.hidden("tab", tab.rawValue))
              \(Markup.submit(SettingsForm.Action.timeZone, "Use my time zone", style: "small"))
            </form>
            """
    }
}
