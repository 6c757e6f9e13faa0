import Foundation
import HTTPTypes

package struct UploadedFile: Sendable, Hashable {
    /// As the browser states it, without control characters. It is only for display, and never a path.
    package let name: String
    package let bytes: [UInt8]
}

/// The fields and files of a `multipart/form-data` body (RFC 7578).
package struct MultipartForm: Sendable {
    package let fields: FormFields
    /// A file input in which nothing was chosen is left out.
    package let files: [UploadedFile]

    /// Enough for a file for each of 1,000 learners and ten labs.
    static let maxParts = 10_000
    static let maxHeaderBytes = 4_096
    private static let maxNameScalars = 255

    private static let malformed = SiteError(.badRequest, "The upload is incomplete or damaged. Send it again.")

    /// Takes time linear in the length of `body`.
    init(_ body: UnsafeRawBufferPointer, boundary: String) throws {
        var fields: [(name: String, value: String)] = []
        var files: [UploadedFile] = []
        for part in try Self.parts(of: body, boundary: boundary) {
            guard let end = Self.find(Array("\r\n\r\n".utf8), in: part.prefix(Self.maxHeaderBytes)) else {
                throw Self.malformed
            }
            let parameters = Self.disposition(in: part[..<end])
            guard let field = parameters["name"] else { throw Self.malformed }
            let content = UnsafeRawBufferPointer(rebasing: part[(end + 4)...])
            if let name = parameters["filename"] {
                if name.isEmpty && content.isEmpty { continue }
                files.append(UploadedFile(name: Self.displayName(name), bytes: Array(content)))
            } else if let value = String(validating: content, as: UTF8.self) {
                fields.append((field, value))
            }
        }
        self.fields = FormFields(fields)
        self.files = files
    }

    /// Nil if the content type is not that of a multipart form.
    static func boundary(in contentType: String) -> String? {
        guard contentType.lowercased().hasPrefix("multipart/form-data"),
            let boundary = parameters(in: Array(contentType.utf8))["boundary"], (1...70).contains(boundary.utf8.count)
        else { return nil }
        return boundary
    }

    /// Each part starts with the line break that ends its boundary.
    private static func parts(
        of body: UnsafeRawBufferPointer, boundary: String
    ) throws -> [Slice<UnsafeRawBufferPointer>] {
        let delimiter = Array("\r\n--\(boundary)".utf8)
        // The first delimiter needs no line break before it.
        let first: Int? = body.starts(with: delimiter.dropFirst(2)) ? -2 : find(delimiter, in: body[...])
        guard let first else { throw malformed }
        var rest = body[(first + delimiter.count)...]
        var parts: [Slice<UnsafeRawBufferPointer>] = []
        while !rest.starts(with: "--".utf8) {
            guard parts.count < maxParts else {
                throw SiteError(
                    .contentTooLarge, "An upload can have at most \(maxParts) files. Send them as one zip file.")
            }
            guard let end = find(delimiter, in: rest) else { throw malformed }
            parts.append(rest[..<end])
            rest = rest[(end + delimiter.count)...]
        }
        return parts
    }

    private static func find(_ pattern: [UInt8], in bytes: Slice<UnsafeRawBufferPointer>) -> Int? {
        guard let base = bytes.base.baseAddress else { return nil }
        let end = bytes.endIndex - pattern.count + 1
        var index = bytes.startIndex
        while index < end, let found = memchr(base + index, Int32(pattern[0]), end - index) {
            index = UnsafeRawPointer(found) - base
            if memcmp(found, pattern, pattern.count) == 0 { return index }
            index += 1
        }
        return nil
    }

    private static func disposition(in headers: Slice<UnsafeRawBufferPointer>) -> [String: String] {
        let name = "content-disposition:"
        let lines = Array(headers).split { $0 == UInt8(ascii: "\r") || $0 == UInt8(ascii: "\n") }
        let line = lines.first { String(decoding: $0.prefix(name.count), as: UTF8.self).lowercased() == name }
        return line.map { parameters(in: Array($0)) } ?? [:]
    }

    /// Reads `type; key=value; key="value"`. Browsers write a quote in a value as `%22`, and use no backslash escapes.
    private static func parameters(in header: [UInt8]) -> [String: String] {
        var isQuoted = false
        let entries = header.split { byte in
            if byte == UInt8(ascii: "\"") { isQuoted.toggle() }
            return byte == UInt8(ascii: ";") && !isQuoted
        }
        var parameters: [String: String] = [:]
        for entry in entries.dropFirst() {
            guard let equals = entry.firstIndex(of: UInt8(ascii: "=")) else { continue }
            let key = String(decoding: entry[..<equals].drop { $0 <= UInt8(ascii: " ") }, as: UTF8.self)
            let value = entry[(equals + 1)...].filter { $0 != UInt8(ascii: "\"") }
            parameters[key.lowercased()] = String(decoding: value, as: UTF8.self)
        }
        return parameters
    }

    /// A long name keeps its end, which has the extension.
    private static func displayName(_ name: String) -> String {
        let scalars = name.replacing("%22", with: "\"").unicodeScalars.filter {
            $0.properties.generalCategory != .control && !$0.properties.isBidiControl
        }
        return String(String.UnicodeScalarView(scalars.suffix(maxNameScalars)))
    }
}
