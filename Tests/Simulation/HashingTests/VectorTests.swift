import Testing

@testable import Hashing

/// The examples of the functions' own specifications.
@Suite struct VectorTests {
    /// RFC 1321 (A.5), FIPS 180 (appendices A and B), and a million times "a", which is in both.
    @Test(arguments: [
        (
            "", "d41d8cd98f00b204e9800998ecf8427e", "da39a3ee5e6b4b0d3255bfef95601890afd80709",
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
        ),
        (
            "abc", "900150983cd24fb0d6963f7d28e17f72", "a9993e364706816aba3e25717850c26c9cd0d89d",
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        ),
        (
            "message digest", "f96b697d7cb7938d525a2f31aaf161d0", "c12252ceda8be8994d5fa0290a47231c1d16aae3",
            "f7846f55cf23e14eebeab5b4e1550cad5b509e3348fbc4efa3a1413d393cb650"
        ),
        (
            "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq", "8215ef0796a20bcaaae116d3876c664a",
            "84983e441c3bd26ebaae4aa1f95129e5e54670f1",
            "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd419db06c1"
        ),
        (
            String(repeating: "a", count: 1_000_000), "7707d6ae4e027c70eea2a935c2296f21",
            "34aa973cd4c4daa4f61eeb2bdbad27316534016f",
            "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"
        ),
    ])
    func hashes(_ text: String, md5: String, sha1: String, sha256: String) {
        #expect(HashFunction.md5.hash(text.utf8).hexadecimal == md5)
        #expect(HashFunction.sha1.hash(text.utf8).hexadecimal == sha1)
        #expect(HashFunction.sha256.hash(text.utf8).hexadecimal == sha256)
    }

    /// RFC 2202 and RFC 4231, test cases 2 and 6: a short key, and one that is longer than a block.
    @Test func authenticates() {
        func codes(_ message: String, key: [UInt8]) -> [String] {
            [HashFunction.sha1, .sha256].map { function in
                Array(message.utf8).withUnsafeBytes {
                    MessageAuthentication(function, key: key).code(of: $0).hexadecimal
                }
            }
        }
        #expect(
            codes("what do ya want for nothing?", key: Array("Jefe".utf8)) == [
                "effcdf6ae5eb2fa2d27416d5f184df9c259a7c79",
                "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843",
            ])
        let long = "Test Using Larger Than Block-Size Key - Hash Key First"
        #expect(codes(long, key: Array(repeating: 0xaa, count: 80))[0] == "aa4ae5e15272d00e95705637ce8a3b55ed402112")
        #expect(
            codes(long, key: Array(repeating: 0xaa, count: 131))[1]
                == "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54")
    }

    /// RFC 6070: PBKDF2 with HMAC-SHA-1.
    @Test(arguments: [
        (1, "0c60c80f961f0e71f3a9b524af6012062fe037a6"), (2, "ea6c014dc72d6f8ccd1ed92ace1d41f0d8de8957"),
        (4_096, "4b007901b765489abead49d926f721d065a429c1"),
    ])
    func derivesKeys(_ iterations: Int, key: String) {
        let password = MessageAuthentication(.sha1, key: Array("password".utf8))
        #expect(password.derivedKey(salt: Array("salt".utf8), iterations: iterations).hexadecimal == key)
    }
}

extension Digest {
    fileprivate var hexadecimal: String {
        bytes.map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined()
    }
}
