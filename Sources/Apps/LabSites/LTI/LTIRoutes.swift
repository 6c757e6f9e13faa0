import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LTI
import LabHosting
import LabServer
import Storage
import SystemIO

/// The routes that learning platforms use. An `LTIError` that one of them throws is shown and logged as a refusal.
struct LTIRoutes: Sendable {
    let authenticator: Authenticator
    let labs: LabProvider
    let keys: KeySetCache

    func add(to router: SiteRouter) {
        let services: SiteServices = authenticator.services
        LoginRoutes(services: services).add(to: router)
        LaunchRoutes(authenticator: authenticator, labs: labs, keys: keys).add(to: router)
        DeepLinkRoutes(services: services, labs: labs).add(to: router)
        RegistrationRoutes(services: services).add(to: router)
        router.get(ToolURLs.jwksPath, for: .anonymous) { request, context -> Response in
            let keys: [SigningKey] = try await services.query(for: context.anonymousOwner(of: request)) {
                try $0.publishedKeys(clock: WallTime.now())
            }
            let set: JSON = ["keys": .array(keys.map(\.jwk))]
            return .text(String(decoding: set.data, as: UTF8.self), type: "application/json")
        }
    }
}

extension SiteContext {
    var toolURLs: ToolURLs { ToolURLs(base: absoluteURL("")) }
}

extension Request {
    /// Browsers send this header only over HTTPS or to a loopback address.
    var isFramed: Bool {
        HTTPField.Name("Sec-Fetch-Dest").flatMap { headers[$0] }.map(["iframe", "frame"].contains) ?? false
    }
}
