import Foundation
import LabEngine
import LabViews
import SystemIO

/// `:svg FILE VIEW`: writes what a view shows into a file as a picture.
struct PictureFile {
    let session: Session
    let surface: Surface

    static let views = ["topology", "replication", "timeline", "explain", "chart"]

    func lines(_ argument: String) -> Result<[String], TerminalError> {
        let words = argument.split(separator: " ", maxSplits: 2).map(String.init)
        guard words.count >= 2 else {
            return .failure(
                TerminalError("Usage: :svg FILE VIEW. \(Self.known)"))
        }
        guard words[0].hasSuffix(".svg") else {
            return .failure(
                TerminalError("\"\(words[0])\" does not end in .svg. Try :svg \(words[0]).svg \(words[1])."))
        }
        return drawing(words[1], words.count > 2 ? words[2] : "").flatMap { write($0, to: words[0]) }
    }

    private static var known: String { "Available views: \(views.joined(separator: ", "))." }

    private func drawing(_ view: String, _ argument: String) -> Result<String, TerminalError> {
        switch view {
        case "topology": .success(TopologyPage(session: session, surface: surface).drawing())
        case "replication": .success(ReplicationPage(session: session, surface: surface).drawing())
        case "timeline": TimelinePage(session: session, surface: surface).drawing(argument)
        case "explain": ExplainPage(session: session, surface: surface).drawing(argument)
        case "chart": ChartPage(session: session, surface: surface).drawing(argument)
        default: .failure(TerminalError("Unknown view \"\(view)\". \(Self.known)"))
        }
    }

    private func write(_ drawing: String, to path: String) -> Result<[String], TerminalError> {
        do {
            try OutputFile.write(drawing, to: path)
        } catch {
            return .failure(TerminalError("Cannot write \(path). Check that the folder exists and is writable."))
        }
        return .success(["Wrote \(TerminalText.cleanLine(path))."])
    }
}
