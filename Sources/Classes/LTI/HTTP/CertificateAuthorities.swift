import Foundation

/// The file with the certificates that HTTPS connections trust.
///
/// A bundled libcurl only knows Debian's path for it.
enum CertificateAuthorities {
    /// The locations on Debian and Arch, on Fedora, and on SUSE.
    private static let defaultPaths: [String] = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
    ]

    /// `SSL_CERT_FILE` overrides the system's file, as it does for OpenSSL.
    static let file: String? =
        ProcessInfo.processInfo.environment["SSL_CERT_FILE"] ?? defaultPaths.first { access($0, R_OK) == 0 }
}
