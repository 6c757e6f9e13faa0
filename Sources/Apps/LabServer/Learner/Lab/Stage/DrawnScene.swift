import Assertions
import LabHosting
import LabViews
import Scenes

/// A page's scene as SVG and as tables. Most inputs do not change it, so the next page draws it only if it differs.
final class DrawnScene: Sendable {
    let scene: any Scene
    let rendered: RenderedScene
    let tables: Markup
    let options: RenderOptions

    private init(_ scene: any Scene, options: RenderOptions) {
        self.scene = scene
        self.options = options
        rendered = RenderedScene(scene, options: options)
        tables = scene.tableMarkup
    }

    static func of(_ scene: any Scene, options: RenderOptions, in cache: PageCache) -> DrawnScene {
        let drawn: DrawnScene = cache.value(
            where: { $0.scene.isEqual(to: scene) && $0.options == options },
            make: { DrawnScene(scene, options: options) })
        Assert.noViolations(drawn.differences(from: DrawnScene(scene, options: options)))
        return drawn
    }

    /// Finds a scene whose `==` ignores something that it draws.
    private func differences(from fresh: DrawnScene) -> [String] {
        let isSame =
            rendered.markup == fresh.rendered.markup && rendered.parts == fresh.rendered.parts && tables == fresh.tables
        return isSame ? [] : ["two equal scenes of the kind \(scene.kind) are drawn differently"]
    }
}
