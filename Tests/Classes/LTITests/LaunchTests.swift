import Foundation
import SystemIO
import Testing

@testable import LTI

extension LearningPlatform {
    static let sample = LearningPlatform(
        name: "LMS", issuer: "https://lms.example.org", clientID: "42", authURL: "https://lms.example.org/auth",
        tokenURL: "https://lms.example.org/token", jwksURL: "https://lms.example.org/keys", deployments: ["1", "2"])
}

@Suite("Verifying a launch")
struct LaunchTests {
    private static let key = Result { try SigningKey.generate() }
    private static let core = "https://purl.imsglobal.org/spec/lti/claim/"
    private static let valid: [String: JSON] = [
        "iss": "https://lms.example.org", "aud": "42", "sub": "u1", "nonce": "n", "iat": .number(10_000),
        "exp": .number(10_060), core + "version": "1.3.0", core + "message_type": "LtiResourceLinkRequest",
        core + "deployment_id": "2", core + "context": ["id": "c1"], core + "resource_link": ["id": "r1"],
    ]

    private func token(_ changes: [String: JSON] = [:]) throws -> String {
        try Self.key.get().sign(.object(Self.valid.merging(changes) { $1 }))
    }

    /// Nil if it is accepted.
    private func refusal(_ text: String, key: JSON?) -> String? {
        do {
            _ = try Launch(JWT(text), key: key, from: .sample, nonce: "n", clock: 10_000)
            return nil
        } catch {
            return error.description
        }
    }

    @Test(
        arguments: [
            [:], ["aud": ["42"]], ["aud": ["7", "42"], "azp": "42"], ["iat": .number(10_299.5)],
            ["iat": .number(9_000), "exp": .number(9_701)], [core + "deployment_id": .number(1)],
            [core + "message_type": "LtiDeepLinkingRequest", core + "resource_link": .null],
        ] as [[String: JSON]])
    func accepts(changes: [String: JSON]) throws {
        #expect(try refusal(token(changes), key: Self.key.get().jwk) == nil)
    }

    @Test(
        arguments: [
            (["iss": "https://lms.example.org/"], "issuer"), (["iss": .null], "issuer"), (["aud": "7"], "audience"),
            (["aud": ["7", "42"]], "azp"), (["azp": "7"], "azp"), (["aud": "7", "azp": "42"], "audience"),
            ([core + "deployment_id": "3"], "deployment \"3\""), ([core + "deployment_id": .null], "deployment"),
            (["nonce": "m"], "nonce"), (["nonce": .null], "nonce"), (["exp": .number(9_700)], "has expired"),
            (["exp": "never"], "when it expires"), (["iat": .number(10_301)], "future"),
            (["nbf": .number(1e300)], "future"), ([core + "version": "1.1"], "version"),
            ([core + "message_type": "LtiStartProctoring"], "message type"), (["sub": .null], "user ID"),
            (["sub": "a\u{0}b"], "user ID"), (["sub": .string(String(repeating: "x", count: 256))], "user ID"),
            ([core + "context": .null], "context"), ([core + "resource_link": .null], "resource link"),
        ] as [([String: JSON], String)])
    func refuses(changes: [String: JSON], reason: String) throws {
        #expect(try refusal(token(changes), key: Self.key.get().jwk)?.contains(reason) == true)
    }

    @Test func aWildcardAcceptsEveryValidDeployment() throws {
        var platform = LearningPlatform.sample
        platform.deployments = ["*"]
        let isAccepted = try (["3", "", .null, "a\nb"] as [JSON]).map { deployment in
            let text = try token([Self.core + "deployment_id": deployment])
            return (try? Launch(JWT(text), key: Self.key.get().jwk, from: platform, nonce: "n", clock: 10_000)) != nil
        }
        #expect(isAccepted == [true, false, false, false])
    }

    @Test func refusesOtherKeysAndAlgorithms() throws {
        let (text, key): (String, JSON) = (try token(), try Self.key.get().jwk)
        #expect(refusal(text, key: nil)?.contains("has no key") == true)
        let parts: [Substring] = text.split(separator: ".")
        let changed: Substring = try token(["sub": "u2"]).split(separator: ".")[1]
        #expect(refusal("\(parts[0]).\(changed).\(parts[2])", key: key) == "The token's signature is not valid.")
        for algorithm in ["none", "HS256"] {
            let header: JSON = ["alg": .string(algorithm)]
            #expect(refusal("\(header.data.base64URL).\(parts[1]).", key: key) == "The token's algorithm is not RS256.")
        }
    }

    @Test func aReasonIsOneShortLine() throws {
        let issuer: String = "a\nb\u{1B}[2J" + String(repeating: "x", count: 5_000)
        let reason: String = try #require(try refusal(token(["iss": .string(issuer)]), key: Self.key.get().jwk))
        #expect(reason.count < 300 && !reason.contains("\n") && !reason.contains("\u{1B}"))
    }

    @Test func aStateIsOnlyValidUnchangedWithItsSecretAndInTime() throws {
        let signer = TicketSigner(secret: "one")
        let state: String = Login(platformID: 3, nonce: "n", browser: "b", clock: 100).state(signer: signer)
        let login = try Login(state: state, signer: signer, clock: 99 + Login.lifetimeSeconds)
        #expect((login.platformID, login.nonce, login.browser) == (3, "n", "b"))
        #expect(throws: LTIError("The login has expired.")) {
            try Login(state: state, signer: signer, clock: 100 + Login.lifetimeSeconds)
        }
        let others: [String] = [
            Login(platformID: 3, nonce: "n", browser: "b", clock: 100).state(signer: TicketSigner(secret: "two")),
            "3." + signer.issue(["n": "n"], for: "selection", expires: 900), state + "A", "", "3..",
        ]
        for other in others {
            #expect(throws: LTIError("The login was not started on this server.")) {
                try Login(state: other, signer: signer, clock: 100)
            }
        }
    }
}
