import HTTPTypes
package import Hummingbird
package import LabViews
import NIOCore

extension FormReader {
    /// Room for boundaries, headers and fields, so that a file of exactly the limit is accepted.
    private static let envelopeBytes = 16 << 10
    /// The upload timeout grows by one form timeout for each this many bytes, which allows about 1 Mbit/s.
    private static let bytesPerTimeout = 4 << 20
    private static let discardSeconds = 2.0

    /// Reads a form with files. If it declares more than `maxBytes`, it is refused without being read.
    package func upload(of request: Request, maxBytes: Int) async throws -> MultipartForm {
        let limit = maxBytes + Self.envelopeBytes
        let tooLarge = SiteError(.contentTooLarge, UploadLimit(bytes: maxBytes).refusal)
        let declared: Int? = request.headers[.contentLength].map { Int($0) ?? .max }
        guard declared ?? 0 <= limit else {
            await Self.discardBeforeClosing(request)
            throw tooLarge
        }
        guard let boundary = MultipartForm.boundary(in: request.headers[.contentType] ?? "") else {
            throw SiteError(.badRequest, "This form must be sent with a file.")
        }
        let seconds = timeoutSeconds * Double(1 + max(declared ?? limit, 0) / Self.bytesPerTimeout)
        let body = request.body
        let bytes: ByteBuffer?
        do {
            bytes = try await Deadline.within(seconds: seconds) { try await Self.bytes(of: body, limit: limit) }
        } catch is Deadline.Passed {
            throw SiteError(.requestTimeout, "The upload timed out. Send it again.")
        } catch let error where !(error is CancellationError) {
            throw SiteError(.badRequest, "The connection closed before the upload was complete.")
        }
        guard let bytes else { throw tooLarge }
        let form = try bytes.withUnsafeReadableBytes { try MultipartForm($0, boundary: boundary) }
        guard form.files.reduce(0, { $0 + $1.bytes.count }) <= maxBytes else { throw tooLarge }
        try TextLimitMiddleware.check(form.fields)
        return form
    }

    /// Closing a connection with unread data resets it, and the client would miss the response. On a connection that
    /// stays open, Hummingbird discards the body after responding.
    private static func discardBeforeClosing(_ request: Request) async {
        guard request.headers[.connection]?.lowercased() == "close" else { return }
        let body = request.body
        try? await Deadline.within(seconds: discardSeconds) { for try await _ in body {} }
    }

    /// Returns nil as soon as the body exceeds `limit`.
    private static func bytes(of body: RequestBody, limit: Int) async throws -> ByteBuffer? {
        var bytes = ByteBuffer()
        for try await part in body {
            guard bytes.readableBytes + part.readableBytes <= limit else { return nil }
            bytes.writeImmutableBuffer(part)
        }
        return bytes
    }
}

/// The size limit of a form with files.
package struct UploadLimit: CustomStringConvertible {
    package let bytes: Int

    package init(bytes: Int) { self.bytes = bytes }

    /// Such as "2 MiB".
    package var description: String { bytes.isMultiple(of: 1 << 20) ? "\(bytes >> 20) MiB" : "\(bytes >> 10) KiB" }

    var refusal: String { "The upload is too large. The limit is \(description)." }

    /// The attributes for a file input, which let the page's script reject large files before they are sent.
    package var attributes: Markup { " data-max-bytes=\"\(bytes)\" data-refusal=\"\(refusal)\"" }
}
