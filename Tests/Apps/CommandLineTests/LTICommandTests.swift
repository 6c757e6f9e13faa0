import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Registering platforms")
    final class LTICommandTests {
        private let shardlab: Shardlab

        init() throws { shardlab = try Shardlab() }

        private func add(keys: String = "https://lms.example.org/keys") throws -> Shardlab.Result {
            try shardlab(
                "lti", "add", "--issuer", "https://lms.example.org", "--client-id", "42", "--auth-url",
                "https://lms.example.org/auth", "--token-url", "https://lms.example.org/token", "--jwks-url", keys,
                "--deployment", "one", "--public-url", "https://example.org/labs/")
        }

        private func deployments() throws -> [[String]?] {
            let json = Data(try shardlab("lti", "list", "--json").output.utf8)
            let list = try #require(try JSONSerialization.jsonObject(with: json) as? [String: Any])
            return try #require(list["platforms"] as? [[String: Any]]).map { $0["deployments"] as? [String] }
        }

        @Test func addsUpdatesAndRemoves() throws {
            #expect(try add(keys: "http://lms.example.org/keys").status == 2)
            #expect(try add().output.contains("https://example.org/labs/lti/login\n"))
            #expect(try add().error == "shardlab: This issuer and client ID are already registered as platform 1.\n")
            _ = try shardlab("lti", "update", "1", "--deployment", "two")
            #expect(try deployments() == [["one", "two"]])
            _ = try shardlab("lti", "update", "1", "--replace", "--deployment", "two")
            #expect(try deployments() == [["two"]])
            #expect(try shardlab("lti", "remove", "1").status == 0 && deployments() == [])
            #expect(try shardlab("lti", "remove", "1").error == "shardlab: There is no platform 1.\n")
        }

        @Test func aRegistrationLinkNeedsTheServersAddress() throws {
            #expect(try shardlab("lti", "invite").status == 2)
            let link: String = try shardlab("lti", "invite", "--public-url", "https://example.org/labs").output
            #expect(link.hasPrefix("https://example.org/labs/lti/register?code="))
        }
    }
}
