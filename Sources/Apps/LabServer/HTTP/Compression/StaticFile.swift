import HTTPTypes
import Hummingbird
import NIOCore
import SystemIO

/// Content that is sent many times, and so is compressed only once.
struct StaticFile: Sendable {
    let type: String
    let plain: ByteBuffer
    private let gzipped: ByteBuffer?

    init(type: String, bytes: some Sequence<UInt8>, isCompressible: Bool = true) {
        self.type = type
        plain = ByteBuffer(bytes: bytes)
        gzipped = isCompressible ? plain.gzipped(level: .smallest) : nil
    }

    var memoryBytes: Int { plain.capacity + (gzipped?.capacity ?? 0) }

    func response(to request: Request, cacheControl: String) -> Response {
        var headers: HTTPFields = [
            .contentType: type, .cacheControl: cacheControl, .vary: HTTPField.Name.acceptEncoding.rawName,
        ]
        let compressed = request.acceptsGzip ? gzipped : nil
        if compressed != nil { headers[.contentEncoding] = "gzip" }
        return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: compressed ?? plain))
    }
}
