import Classroom
import HTTPTypes
import Hummingbird
import LTI
import LabServer
import LabViews
import Storage

/// What an administrator does on the list of platforms.
struct PlatformsForm {
    enum Action: String {
        case add, save, remove, invite
    }

    let request: StaffRequest

    private var classes: ClassStore { request.classes }

    func perform() throws -> Response {
        switch try request.action(Action.self) {
        case .add:
            var platform = LearningPlatform(
                name: "", issuer: "", clientID: "", authURL: "", tokenURL: "", jwksURL: "", deployments: [])
            for field in PlatformField.newPlatformFields { field.read(from: request.fields, into: &platform) }
            try classes.register(platform, clock: request.now)
            return .seeOther(PlatformsPage.path, notice: Change.platformAdded)
        case .save:
            try classes.changePlatform(chosen().id) { platform in
                for field in PlatformField.changeable { field.read(from: request.fields, into: &platform) }
            }
            return .seeOther(PlatformsPage.path, notice: Change.settings)
        case .remove: return try remove(chosen())
        case .invite: return try invite()
        }
    }

    private func chosen() throws -> RegisteredPlatform {
        guard let id: Int64 = request.id("platform"), let platform = try classes.platform(id: id) else {
            throw SiteError(.notFound, "This platform is no longer in the list.")
        }
        return platform
    }

    private func remove(_ stored: RegisteredPlatform) throws -> Response {
        guard request.fields.isConfirmed else {
            let details: Markup = """
                <p>Its links stop working, and no more grades are sent to it. Its classes, people and their work are kept.</p>
                <p>This cannot be undone: if you register it again, its courses and users get new classes and accounts.</p>
                """
            let question = Confirmation(
                title: "Remove \(stored.platform.name)?", details: details, button: "Remove",
                action: PlatformsPage.path, fields: [("do", Action.remove.rawValue), ("platform", String(stored.id))])
            return .page(ClassListPage.frame(question.title, question.markup))
        }
        try classes.removePlatform(stored.id)
        return .seeOther(PlatformsPage.path, notice: Change.platformRemoved)
    }

    /// Responds with the page instead of a redirect, because the code is not stored.
    private func invite() throws -> Response {
        let url: String = request.context.toolURLs.registration(
            code: try classes.addRegistrationCode(clock: request.now))
        let content: Markup = """
            <section class="confirmation card">
              <h1>Registration link</h1>
              <p>Enter it in the platform as the URL for dynamic registration, or send it privately to the platform's
                administrator.</p>
              \(Markup.copyable(url, label: "Registration link"))
              <p class="dim">It registers one platform, expires in \(Int(ClassStore.registrationCodeHours)) hours and is
                only shown once.</p>
              <p class="buttons"><a class="button main" href="\(url: PlatformsPage.path)">Done</a></p>
            </section>
            """
        return .secretPage(ClassListPage.frame("Registration link", content))
    }
}
