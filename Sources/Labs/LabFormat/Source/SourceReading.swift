extension LabSource {
    /// `bytes` is nil for a pipe, which is not read to its end.
    package static func tooLarge(_ path: String, bytes: Int?) -> Diagnostic {
        let size = bytes.map { "has \(($0 + 1023) / 1024) KiB, more" } ?? "is larger"
        let message = "The file \(size) than the limit of \(maximumBytes / 1024) KiB"
        return .at(1, 1, path, message, "Split it into two labs, or move data to a file", .fileSize)
    }

    /// Normalises a file's bytes: removes a byte order mark, converts line ends to `\n`, and rejects a file that is too
    /// large, holds a NUL or is not UTF-8.
    package static func read(_ raw: [UInt8], path: String, origin: LabOrigin = .current) -> Result<
        LabSource, Diagnostic
    > {
        guard raw.count <= maximumBytes else { return .failure(tooLarge(path, bytes: raw.count)) }
        if isUTF16(raw) {
            return .failure(
                .at(1, 1, path, "The file is encoded as UTF-16", "Save it as UTF-8", .fileEncoding))
        }
        let bytes = normalized(raw)
        if let (offset, isNul) = firstUnreadable(bytes) {
            let before = LabSource(path: path, bytes: Array(bytes[..<offset]) + [Byte.space])
            let place = before.position(of: offset)
            let what = isNul ? "NUL characters are not allowed" : "This byte is not valid UTF-8"
            let remedy = isNul ? "Remove it" : "Save the file as UTF-8"
            return .failure(.at(place.line, place.column, path, what, remedy, .fileEncoding))
        }
        var source = LabSource(path: path, bytes: bytes)
        source.origin = origin
        return .success(source)
    }

    /// Whether the file begins with a UTF-16 byte order mark, or with two ASCII characters in UTF-16.
    private static func isUTF16(_ raw: [UInt8]) -> Bool {
        if raw.starts(with: [0xFF, 0xFE]) || raw.starts(with: [0xFE, 0xFF]) { return true }
        guard raw.count >= 4 else { return false }
        return raw[..<4].map { $0 == 0 } == [true, false, true, false]
            || raw[..<4].map { $0 == 0 } == [false, true, false, true]
    }

    private static func normalized(_ raw: [UInt8]) -> [UInt8] {
        let body = raw.starts(with: [0xEF, 0xBB, 0xBF]) ? raw.dropFirst(3) : raw[...]
        guard body.offset(of: Byte.carriageReturn) != nil else { return Array(body) }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(body.count)
        var afterReturn = false
        for byte in body {
            if byte == Byte.carriageReturn {
                bytes.append(Byte.newline)
            } else if !(byte == Byte.newline && afterReturn) {
                bytes.append(byte)
            }
            afterReturn = byte == Byte.carriageReturn
        }
        return bytes
    }

    private static func firstUnreadable(_ bytes: [UInt8]) -> (offset: Int, isNul: Bool)? {
        let nul = bytes[...].offset(of: 0)
        if String(validating: bytes, as: UTF8.self) != nil { return nul.map { ($0, true) } }
        var valid = 0
        var decoder = UTF8()
        var iterator = bytes.makeIterator()
        while case .scalarValue(let scalar) = decoder.decode(&iterator) { valid += UTF8.width(scalar) }
        if let nul, nul < valid { return (nul, true) }
        return (valid, false)
    }
}

extension Diagnostic: Error {
    static func at(
        _ line: Int, _ column: Int, _ path: String, _ message: String, _ remedy: String, _ rule: Rule
    ) -> Diagnostic {
        Diagnostic(
            path: path, line: line, column: column, message: message, remedy: remedy, rule: rule.name,
            severity: rule.severity)
    }
}
