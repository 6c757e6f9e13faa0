import BSON
import CloudPlatform
import LabEngine
import LabSandbox
import LabViews
import PlatformCore
import Scenes
import ShardCluster
import SimKernel
import SystemIO

/// `:timeline [SPAN] [NAMESPACE]`: elections, faults and migrations, optionally limited to a recent span.
struct TimelinePage {
    let session: Session
    let surface: Surface

    func lines(_ argument: String) -> Result<[String], PlainError> {
        picture(argument).map { TimelineText.lines($0, on: surface) }
    }

    func drawing(_ argument: String) -> Result<String, PlainError> {
        picture(argument).map { $0.rendered().file }
    }

    private func picture(_ argument: String) -> Result<TimelinePicture, PlainError> {
        var last: Double?
        var namespace: String?
        for word in argument.split(separator: " ").map(String.init) {
            if let span = try? Span.parse(.string(word), named: "the span") {
                last = span.inSeconds
            } else if namespace == nil, word.contains("."), word.first?.isNumber == false {
                namespace = word
            } else {
                return .failure(
                    PlainError(
                        "Unknown argument \"\(word)\". "
                            + "Usage: :timeline [SPAN] [DATABASE.COLLECTION], such as :timeline 10m."))
            }
        }
        return .success(TimelinePicture(session.state.sandbox, last: last, namespace: namespace))
    }
}
