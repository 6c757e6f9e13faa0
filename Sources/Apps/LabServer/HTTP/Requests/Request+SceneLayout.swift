import HTTPTypes
import Hummingbird
package import Scenes

extension Request {
    private static let sceneLayoutField = HTTPField.Name("X-Scene-Layout")!

    /// A page's script requests the layout that fits its window. On a full page load, the user agent decides.
    package var sceneLayout: SceneLayout {
        headers[Self.sceneLayoutField].flatMap(SceneLayout.init(rawValue:))
            ?? (headers[.userAgent]?.contains("Mobi") == true ? .narrow : .wide)
    }
}
