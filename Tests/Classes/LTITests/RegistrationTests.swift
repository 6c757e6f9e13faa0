import Foundation
import SystemIO
import Testing

@testable import LTI

@Suite("Dynamic registration")
struct RegistrationTests {
    /// Answers in place of the network, and checks origins as `HTTPClient` does.
    private final class Peer {
        var configuration: [String: JSON] = [
            "issuer": "https://lms.example.org", "authorization_endpoint": "https://lms.example.org/auth",
            "token_endpoint": "https://lms.example.org/token", "jwks_uri": "https://lms.example.org/keys",
            "registration_endpoint": "https://lms.example.org/register",
        ]
        var answer: (Int, JSON) = (201, ["client_id": "42", ToolConfiguration.claim: ["deployment_id": "5"]])
        var received: JSON?
        var authorization: String?

        func register(token: String? = "t", host: String = "lms.example.org") throws -> LearningPlatform {
            let urls = ToolURLs(base: "https://example.org/labs/")
            return try DynamicRegistration(
                configurationURL: "https://\(host)/config?a=1", token: token, urls: urls
            )
            .perform { origins, url, headers, body in
                guard Origin(url).map(origins.contains) == true else { throw LTIError("Not a registered address.") }
                authorization = headers["Authorization"]
                guard let body else { return (200, .object(configuration)) }
                received = JSON(data: body)
                return answer
            }
        }
    }

    private let peer = Peer()

    @Test func asksForNamesDeepLinkingAndServices() throws {
        let platform: LearningPlatform = try peer.register()
        #expect(platform.clientID == "42" && platform.deployments == ["5"] && peer.authorization == "Bearer t")
        let request: JSON = try #require(peer.received)
        let tool: JSON = request[ToolConfiguration.claim]
        #expect(request["redirect_uris"] == ["https://example.org/labs/lti/launch"] && tool["domain"] == "example.org")
        #expect(tool["claims"].elements.contains("name") && !tool["claims"].elements.contains("email"))
        #expect(
            tool["messages"].elements.first?["target_link_uri"] == "https://example.org/labs/lti/launch?select=labs")
        for scope in ["scope/score", "scope/result.readonly", "contextmembership.readonly"] {
            #expect(request["scope"].string?.contains(scope) == true)
        }
    }

    @Test func canvasHasASharedIssuerAndWithholdsNamesByDefault() throws {
        peer.configuration["issuer"] = "https://canvas.instructure.com"
        peer.configuration["authorization_server"] = "sso.canvaslms.com"
        peer.configuration["https://purl.imsglobal.org/spec/lti-platform-configuration"] = [
            "product_family_code": "canvas"
        ]
        peer.answer = (200, ["client_id": "42", "deployment_id": "9:ab"])
        let platform: LearningPlatform = try peer.register()
        #expect(platform.serviceOrigins == ["https://lms.example.org"] && platform.deployments == ["9:ab"])
        #expect(platform.audience == nil)
        #expect(
            peer.received?[ToolConfiguration.claim]["https://canvas.instructure.com/lti/privacy_level"] == "name_only")
        peer.answer = (422, ["errors": ["scope is invalid"]])
        #expect(
            #expect(throws: LTIError.self) { try peer.register() }?.description.contains("scope is invalid") == true)
    }

    @Test func aHostedCanvasHasThreeHosts() throws {
        let (sso, school) = ("https://sso.canvaslms.com", "https://school.instructure.com")
        peer.configuration = [
            "issuer": "https://canvas.instructure.com", "authorization_endpoint": .string(sso + "/auth"),
            "token_endpoint": .string(sso + "/token"), "jwks_uri": .string(sso + "/keys"),
            "registration_endpoint": .string(school + "/api/lti/registrations"),
        ]
        #expect(try peer.register(host: "canvas.instructure.com").serviceOrigins == [school])
    }

    @Test func brightspaceHasNoTokenAndItsOwnAudience() throws {
        peer.configuration["authorization_server"] = "https://api.example.org/auth/token"
        #expect(try peer.register(token: nil).audience == "https://api.example.org/auth/token")
        #expect(peer.authorization == nil)
    }

    @Test(
        arguments: [
            ["issuer": "https://other.example.org"], ["issuer": "https://lms.example.org.example.com"],
            ["registration_endpoint": "https://localhost/register"], ["registration_endpoint": .null],
            ["jwks_uri": "http://lms.example.org/keys"],
            ["token_endpoint": "http://localhost/token"], ["authorization_endpoint": .null],
        ] as [[String: JSON]])
    func aBadConfigurationIsRefusedBeforeRegistering(changes: [String: JSON]) {
        peer.configuration.merge(changes) { $1 }
        #expect(throws: LTIError.self) { try peer.register() }
        #expect(peer.received == nil)
    }
}
