import Foundation
import HTTPTypes
import Hashing
import Hummingbird
import LabViews
import Scenes

/// An SVG file for an `<img>` element.
struct ScenePicture: Sendable {
    let file: StaticFile
    private let policy: String

    /// The placeholder for a lab that cannot be played: three dashed boxes.
    static let neutral: ScenePicture = {
        let boxes: [Markup] = [130, 300, 470].map {
            "<rect class=\"dashed k-dim\" x=\"\($0)\" y=\"105\" width=\"120\" height=\"90\" rx=\"12\"/>"
        }
        let picture: Markup = """
            <svg xmlns="http://www.w3.org/2000/svg" class="scene" viewBox="0 0 720 300">
              <style>\(raw: Theme.colours)\(raw: Theme.scenes)</style>
              \(boxes)
            </svg>
            """
        return ScenePicture(picture.source)
    }()

    init(_ svg: String) {
        file = StaticFile(type: "image/svg+xml", bytes: svg.utf8)
        // The site's policy forbids inline styles, and an image cannot load a style sheet. Allow exactly this one.
        let start = svg.firstRange(of: "<style>")?.upperBound ?? svg.startIndex
        let end = svg[start...].firstRange(of: "</style>")?.lowerBound ?? start
        let hash = Data(HashFunction.sha256.hash(svg[start..<end].utf8).bytes).base64EncodedString()
        policy = "default-src 'none'; style-src 'sha256-\(hash)'; frame-ancestors 'self'"
    }

    func response(to request: Request, cacheControl: String) -> Response {
        var response = file.response(to: request, cacheControl: cacheControl)
        response.headers[.contentSecurityPolicy] = policy
        return response
    }
}
