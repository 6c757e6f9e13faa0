import LabEngine
import LabServer
import LabTerminal
import LabViews
import SystemIO

/// Answers words such as `:status`, typed in a browser.
enum SiteLook {
    private static let surface = Surface(width: 76)

    @Sendable
    static func answer(_ session: Session, _ word: String, _ argument: String) -> SiteConfiguration.Look {
        switch word {
        case "quit": return look("Everything is saved. Close the page when you like.")
        case "clear": return look("This page shows the last inputs of each step.")
        case "text" where argument.isEmpty: return look("The step's text is on this page.")
        case "svg": return look("Pictures are on this page. shardlab run writes them into files.", hasFailed: true)
        case "wrong": return look("Wrong answers are played in shardlab preview.", hasFailed: true)
        default: break
        }
        switch SessionView(session: session, library: .current, surface: surface).lines(word, argument) {
        case .success(let lines): return SiteConfiguration.Look(lines: lines, hasFailed: false)
        case .failure(let problem): return look(problem.message, hasFailed: true)
        }
    }

    private static func look(_ text: String, hasFailed: Bool = false) -> SiteConfiguration.Look {
        SiteConfiguration.Look(lines: [text], hasFailed: hasFailed)
    }
}
