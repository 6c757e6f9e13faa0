package import Hummingbird
import LabEngine
import NIOCore

/// Reads a request's body as a form, with limits on its size and upload time.
package struct FormReader: Sendable {
    let timeoutSeconds: Double

    /// Enough for the longest input with every byte percent-encoded, plus the other fields.
    private static let maxFormBytes = 3 * Journal.inputLimitBytes + 4_096

    package init(timeoutSeconds: Double = 30) { self.timeoutSeconds = timeoutSeconds }

    package func fields(of request: Request) async throws -> FormFields {
        let fields = FormFields(try await text(of: request))
        try TextLimitMiddleware.check(fields)
        return fields
    }

    /// The form as it was sent.
    func text(of request: Request) async throws -> String {
        let body = request.body
        let text: String?
        do {
            text = try await Deadline.within(seconds: timeoutSeconds) { try await Self.text(of: body) }
        } catch is Deadline.Passed {
            throw SiteError(.requestTimeout, "The request timed out. Send the form again.")
        } catch let error where !(error is CancellationError) {
            throw SiteError(.badRequest, "The connection closed before the form was complete.")
        }
        guard let text else {
            throw SiteError(
                .contentTooLarge,
                "The input is longer than \(Journal.inputLimitBytes >> 10) KiB. Go back and split it into smaller parts."
            )
        }
        return text
    }

    /// Nil if the body is too long. It is still read to the end, because browsers show no response before that.
    private static func text(of body: RequestBody) async throws -> String? {
        var text = ByteBuffer()
        var isTooLong = false
        for try await part in body {
            isTooLong = isTooLong || text.readableBytes + part.readableBytes > maxFormBytes
            if isTooLong { text.clear() } else { text.writeImmutableBuffer(part) }
        }
        return isTooLong ? nil : String(buffer: text)
    }
}
