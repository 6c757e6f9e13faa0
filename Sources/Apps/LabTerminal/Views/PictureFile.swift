import Foundation
import LabEngine
import LabViews
import SystemIO

/// `:svg FILE [VIEW]`: saves the step's scene, or another view, as a picture.
struct PictureFile {
    let session: Session
    let surface: Surface
    var allowsRequests = false

    static let views = ["scene", "topology", "replication", "timeline", "explain", "chart"]

    func lines(_ argument: String) -> Result<[String], PlainError> {
        let words = argument.split(separator: " ", maxSplits: 2).map(String.init)
        guard let path = words.first else { return .failure(PlainError("Usage: :svg FILE [VIEW]. \(Self.known)")) }
        guard path.hasSuffix(".svg") else {
            let corrected = (["\(path).svg"] + words.dropFirst()).joined(separator: " ")
            return .failure(PlainError("\"\(path)\" does not end in .svg. Try :svg \(corrected)."))
        }
        let view = words.count > 1 ? words[1] : "scene"
        return drawing(view, words.count > 2 ? words[2] : "").flatMap { write($0, to: path) }
    }

    private static var known: String { "Available views: \(views.joined(separator: ", "))." }

    private func drawing(_ view: String, _ argument: String) -> Result<String, PlainError> {
        switch view {
        case "scene": ScenePage(session: session, surface: surface, allowsRequests: allowsRequests).drawing(argument)
        case "topology": ScenePage(session: session, surface: surface).drawing(ofAll: "shards")
        case "replication": ScenePage(session: session, surface: surface).drawing(ofAll: "replicas")
        case "timeline": TimelinePage(session: session, surface: surface).drawing(argument)
        case "explain": ExplainPage(session: session, surface: surface).drawing(argument)
        case "chart": ChartPage(session: session, surface: surface).drawing(argument)
        default: .failure(PlainError("Unknown view \"\(view)\". \(Self.known)"))
        }
    }

    private func write(_ drawing: String, to path: String) -> Result<[String], PlainError> {
        do {
            try OutputFile.write(drawing, to: path)
        } catch {
            return .failure(PlainError("Cannot write \(path). Check that the folder exists and is writable."))
        }
        return .success(["Wrote \(TerminalText.cleanLine(path))."])
    }
}
