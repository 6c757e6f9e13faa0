import HTTPTypes
package import Hummingbird
import LabShell
import NIOCore

extension Response {
    /// A file that the browser saves. `name` may contain any characters.
    package static func download(_ bytes: some Sequence<UInt8>, named name: String, type: String) -> Response {
        Response(
            status: .ok, headers: [.contentType: type, .contentDisposition: attachment(named: name)],
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)))
    }

    /// The limit for each dot-separated part of a file name. Clients and proxies reject long headers.
    private static let maxNameBytes = 255

    /// The plain name is for programs that do not know `filename*` (RFC 6266).
    private static func attachment(named name: String) -> String {
        let parts = name.split(separator: ".").map { String($0).abridged(maxBytes: maxNameBytes) }
        let plain = parts.map { String($0.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" }) }
        let encoded = parts.map(LabAddress.encoded).joined(separator: ".")
        return "attachment; filename=\"\(plain.joined(separator: "."))\"; filename*=UTF-8''\(encoded)"
    }
}
