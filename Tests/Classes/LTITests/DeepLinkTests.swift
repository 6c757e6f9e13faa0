import SystemIO
import Testing

@testable import LTI

/// Tests/EndToEnd/lti covers the whole exchange. These are the cases that its platforms do not send.
struct DeepLinkTests {
    private static let prefix = "https://purl.imsglobal.org/spec/lti-dl/claim/"
    private let platform = LearningPlatform(
        name: "", issuer: "https://lms.example", clientID: "7", authURL: "", tokenURL: "", jwksURL: "", deployments: [])

    private func request(multiple: JSON = .null, data: JSON = .null) throws -> DeepLinkRequest {
        let settings: JSON = [
            "deep_link_return_url": "https://lms.example/return", "accept_types": ["ltiResourceLink"],
            "accept_multiple": multiple, "data": data,
        ]
        return try DeepLinkRequest(Launch(verified: [Self.prefix + "deep_linking_settings": settings]))
    }

    @Test func flagsMayBeStrings() throws {
        let flags: [JSON] = [true, "true", false, "false", .null]
        #expect(try flags.map { try request(multiple: $0).acceptsMultiple } == [true, true, false, false, false])
    }

    @Test(arguments: ["", ["a": [true, .number(1)]]] as [JSON]) func anyDataIsReturned(_ data: JSON) throws {
        let response: JSON = try request(data: data).response(with: [], to: platform, nonce: "n", clock: 0)
        #expect(response[Self.prefix + "data"] == data)
    }

    @Test func aLabWithoutPointsGetsNoColumn() {
        let link = DeepLink(lab: "a/b", title: "Tour", points: 0, url: "")
        #expect(link.item(hasLineItem: true, opensWindow: true)["lineItem"] == .null)
    }

    @Test func aLongTitleIsCutToWhatPlatformsStore() {
        let link = DeepLink(lab: "a/b", title: String(repeating: "e\u{301}", count: 200), points: 1, url: "")
        #expect(link.item(hasLineItem: true, opensWindow: true)["title"].string?.unicodeScalars.count == 255)
    }
}
