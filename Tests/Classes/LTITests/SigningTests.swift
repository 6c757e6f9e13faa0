import Foundation
import SystemIO
import Testing

@testable import LTI

struct SigningTests {
    @Test func onlyTheSignersKeyVerifiesAToken() throws {
        let (key, other) = (try SigningKey.generate(), try SigningKey.generate())
        let token = try JWT(SigningKey(der: key.der).sign(["sub": "ada", "exp": .number(1_800_000_000)]))
        try token.verify(with: key.jwk)
        #expect(token.header["kid"].string == key.id)
        #expect(String(decoding: token.claims.data, as: UTF8.self) == #"{"exp":1800000000,"sub":"ada"}"#)
        #expect(throws: LTIError("The token's signature is not valid.")) { try token.verify(with: other.jwk) }
    }
}
