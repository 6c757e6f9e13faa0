import LabEngine
import LabHosting
import LabScenes
import LabViews
import Scenes
import Storage

/// Switches between the step's scene and the requests of the same moment.
struct SceneTabs {
    let page: LabPage

    /// Nil if there are no requests, or the learner may not see them.
    func markup() -> Markup? {
        let session = page.live.shown.session
        let hasRequests = page.checkPicture?.hasRequests ?? session.offersRequests
        guard hasRequests, page.isReadOnly || page.limits.allowsRequests, page.earlierStep == nil,
            session.step.scene != RequestsScene.kind
        else { return nil }
        let chosen = page.address.scene == RequestsScene.kind ? nil : page.address.scene
        let overview = link("Overview", to: chosen ?? page.checkPicture?.overview, isOpen: !page.stage.showsRequests)
        let requests = link("Requests", to: RequestsScene.kind, isOpen: page.stage.showsRequests)
        return "<nav id=\"scene-tabs\" aria-label=\"Views of the scene\">\(overview)\(requests)</nav>"
    }

    private func link(_ title: String, to scene: String?, isOpen: Bool) -> Markup {
        var address = page.address
        address.scene = scene
        let path = address.path("", page.checkPicture?.run.query ?? (page.showsEnd ? [("show", "end")] : []))
        return """
            <a class="tool\(if: isOpen, " on")"\(if: isOpen, " aria-current=\"true\"") href="\(url: path)">\(title)</a>
            """
    }
}
