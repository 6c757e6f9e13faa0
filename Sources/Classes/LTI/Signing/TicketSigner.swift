import Foundation
import Hashing
package import SystemIO

/// Signs values that pass through a browser and come back, so that nothing has to be stored in between.
package struct TicketSigner: Sendable, Hashable {
    private let secret: String

    package init(secret: String) {
        self.secret = secret
    }

    /// The claims are readable, but cannot be changed or used for another purpose.
    package func issue(_ claims: JSON, for purpose: String, expires: Int64) -> String {
        let content: JSON = [.number(Double(expires)), claims]
        let text: String = content.data.base64URL
        return "\(text).\(code(of: text, for: purpose))"
    }

    package func claims(of ticket: String, for purpose: String, clock: Int64) throws(LTIError) -> JSON {
        let parts: [String] = ticket.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        // Compares MACs of the MACs, so that the timing reveals nothing about the correct one.
        guard parts.count == 2, code(of: parts[1], for: "") == code(of: code(of: parts[0], for: purpose), for: ""),
            let content = Data(base64URL: parts[0]).flatMap(JSON.init(data:))?.elements, content.count == 2
        else { throw LTIError("The \(purpose) was not started on this server.") }
        guard Double(clock) < content[0].number ?? 0 else { throw LTIError("The \(purpose) has expired.") }
        return content[1]
    }

    private func code(of text: String, for purpose: String) -> String {
        let digest: Digest = Array("\(purpose)\n\(text)".utf8).withUnsafeBytes {
            MessageAuthentication(.sha256, key: Array(secret.utf8)).code(of: $0)
        }
        return Data(digest.bytes).base64URL
    }
}
