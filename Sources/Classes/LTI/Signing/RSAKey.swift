import COpenSSL
import Foundation

/// An RSA key in OpenSSL, for signatures with SHA-256 (RS256). OpenSSL allows several threads to use one key.
final class RSAKey: @unchecked Sendable {
    /// Smaller keys are insecure, and larger ones take too long to check.
    static let allowedBits: ClosedRange<Int> = 2_048...8_192

    private static let library: shardlab_crypto_library? = {
        var library = shardlab_crypto_library()
        return shardlab_crypto_load(&library) ? library : nil
    }()

    private let ssl: shardlab_crypto_library
    private let key: OpaquePointer

    private init(failure: String, _ make: (shardlab_crypto_library) -> OpaquePointer?) throws(LTIError) {
        guard let ssl = Self.library else { throw LTIError("OpenSSL 3 is not installed. On Debian, install libssl3.") }
        // Errors that stay in the thread's queue would confuse libpq and libcurl.
        defer { ssl.ERR_clear_error() }
        guard let key = make(ssl) else { throw LTIError(failure) }
        (self.ssl, self.key) = (ssl, key)
    }

    deinit { ssl.EVP_PKEY_free(key) }

    static func generate() throws(LTIError) -> RSAKey {
        try RSAKey(failure: "Cannot generate an RSA key.") { ssl in
            let context: OpaquePointer? = ssl.EVP_PKEY_CTX_new_from_name(nil, "RSA", nil)
            defer { ssl.EVP_PKEY_CTX_free(context) }
            var key: OpaquePointer?
            guard ssl.EVP_PKEY_keygen_init(context) == 1,
                ssl.EVP_PKEY_CTX_set_rsa_keygen_bits(context, Int32(allowedBits.lowerBound)) == 1
            else { return nil }
            return ssl.EVP_PKEY_generate(context, &key) == 1 ? key : nil
        }
    }

    convenience init(privateDER der: Data) throws(LTIError) {
        try self.init(failure: "The stored RSA key is damaged.") { ssl in
            Array(der).withUnsafeBufferPointer { bytes in
                var start: UnsafePointer<UInt8>? = bytes.baseAddress
                return ssl.d2i_AutoPrivateKey(nil, &start, bytes.count)
            }
        }
    }

    /// A public key. Both numbers are big-endian.
    convenience init(modulus: Data, exponent: Data) throws(LTIError) {
        try self.init(failure: "The platform's key is not an RSA key of 2,048 to 8,192 bits.") { ssl in
            let numbers: [OpaquePointer?] = [modulus, exponent].map { ssl.BN_bin2bn(Array($0), Int32($0.count), nil) }
            let builder: OpaquePointer? = ssl.OSSL_PARAM_BLD_new()
            let context: OpaquePointer? = ssl.EVP_PKEY_CTX_new_from_name(nil, "RSA", nil)
            defer {
                for number in numbers { ssl.BN_free(number) }
                ssl.OSSL_PARAM_BLD_free(builder)
                ssl.EVP_PKEY_CTX_free(context)
            }
            guard !numbers.contains(nil), Self.allowedBits.contains(Int(ssl.BN_num_bits(numbers[0]))),
                (2...64).contains(ssl.BN_num_bits(numbers[1]))
            else { return nil }
            // The builder does not copy the names.
            for (name, number) in zip(["n", "e"] as [StaticString], numbers) {
                let text: UnsafePointer<CChar> = UnsafeRawPointer(name.utf8Start).assumingMemoryBound(to: CChar.self)
                guard ssl.OSSL_PARAM_BLD_push_BN(builder, text, number) == 1 else { return nil }
            }
            let parameters: UnsafeMutablePointer<OSSL_PARAM>? = ssl.OSSL_PARAM_BLD_to_param(builder)
            defer { ssl.OSSL_PARAM_free(parameters) }
            var key: OpaquePointer?
            guard ssl.EVP_PKEY_fromdata_init(context) == 1 else { return nil }
            return ssl.EVP_PKEY_fromdata(context, &key, OSSL_KEYMGMT_SELECT_PUBLIC_KEY, parameters) == 1 ? key : nil
        }
    }

    var privateDER: Data {
        var bytes = [UInt8](repeating: 0, count: Int(max(ssl.i2d_PrivateKey(key, nil), 0)))
        bytes.withUnsafeMutableBufferPointer { buffer in
            var start: UnsafeMutablePointer<UInt8>? = buffer.baseAddress
            _ = ssl.i2d_PrivateKey(key, &start)
        }
        return Data(bytes)
    }

    var modulus: Data { number("n") }

    var exponent: Data { number("e") }

    func signature(of message: Data) throws(LTIError) -> Data {
        var count = Int(ssl.EVP_PKEY_get_size(key))
        var signature = [UInt8](repeating: 0, count: count)
        let isSigned: Bool = withDigest { context in
            ssl.EVP_DigestSignInit(context, nil, ssl.EVP_sha256(), nil, key) == 1
                && ssl.EVP_DigestSign(context, &signature, &count, Array(message), message.count) == 1
        }
        guard isSigned else { throw LTIError("Cannot sign with the RSA key.") }
        return Data(signature.prefix(count))
    }

    func isValid(_ signature: Data, of message: Data) -> Bool {
        withDigest { context in
            ssl.EVP_DigestVerifyInit(context, nil, ssl.EVP_sha256(), nil, key) == 1
                && ssl.EVP_DigestVerify(context, Array(signature), signature.count, Array(message), message.count) == 1
        }
    }

    private func withDigest(_ body: (OpaquePointer) -> Bool) -> Bool {
        guard let context = ssl.EVP_MD_CTX_new() else { return false }
        defer {
            ssl.EVP_MD_CTX_free(context)
            ssl.ERR_clear_error()
        }
        return body(context)
    }

    private func number(_ name: String) -> Data {
        var number: OpaquePointer?
        guard ssl.EVP_PKEY_get_bn_param(key, name, &number) == 1 else { return Data() }
        defer { ssl.BN_free(number) }
        var bytes = [UInt8](repeating: 0, count: (Int(ssl.BN_num_bits(number)) + 7) / 8)
        _ = ssl.BN_bn2bin(number, &bytes)
        return Data(bytes)
    }
}
