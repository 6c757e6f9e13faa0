import Classroom
import HTTPTypes
import Hummingbird
import LTI
import LabServer
import LabViews
import Storage

/// Dynamic registration. The platform opens it in a frame without our cookies, so a one-time code authorizes it.
struct RegistrationRoutes: Sendable {
    let services: SiteServices

    func add(to router: SiteRouter) {
        router.get(ToolURLs.registrationPath, for: .anonymous) { try await register($0, $1) }
    }

    private func register(_ request: Request, _ context: SiteContext) async throws -> Response {
        let query: FormFields = request.query
        guard let address = query["openid_configuration"] else {
            let content: Markup = """
                <p class="lead">This is a registration link. Enter it in your learning platform as the URL for dynamic
                  registration, instead of opening it.</p>
                """
            return .page(LTIPage.page("Register ShardLab", content: content), status: .badRequest)
        }
        let registration = try DynamicRegistration(
            configurationURL: address, token: query["registration_token"], urls: context.toolURLs)
        let code: String = query["code"] ?? ""
        let taken: Int64? = try await services.query(for: context.anonymousOwner(of: request)) {
            try $0.takeRegistrationCode(code, clock: WallTime.now())
        }
        guard let expires = taken else {
            throw LTIError("The registration link is not valid. It has expired, or has already been used.")
        }
        do {
            return Self.finished(try await perform(registration))
        } catch {
            try await services.query {
                try $0.restoreRegistrationCode(code, expires: expires, clock: WallTime.now())
            }
            throw error
        }
    }

    private func perform(_ registration: DynamicRegistration) async throws -> LearningPlatform {
        let platform: LearningPlatform = try await PlatformThreads.shared.run(for: "registration") {
            try registration.perform()
        }
        do {
            return try await services.query { try $0.registerOrUpdate(platform, clock: WallTime.now()).platform }
        } catch StoreError.rejected(let reason) {
            throw LTIError(reason)
        }
    }

    private static func finished(_ platform: LearningPlatform) -> Response {
        let deployment: Markup = """
            <p class="notice">The platform has not sent a deployment ID. After you have installed the tool, add the ID on
              ShardLab's "Learning platforms" page. Launches are refused until then.</p>
            """
        let content: Markup = """
            <p class="lead"><b>\(platform.name)</b> is registered. Finish here, and then enable the tool in
              the platform.</p>
            \(if: platform.deployments.isEmpty, deployment)
            <p class="buttons"><button class="main" id="close" type="button">Finish</button></p>
            """
        return Response.page(LTIPage.page("ShardLab is registered", content: content))
            .allowing(frames: .any)
    }
}
