import CZlib
import Foundation

extension ServeClient {
    /// Loads the playbacks that a browser plays after this reply to an input: that of a wait, or those of all forks.
    func playbacks(after reply: Answer, on path: String) throws -> [Answer] {
        let page = reply.inflatedBody
        func contains(_ text: String) -> Bool {
            page.withUnsafeBufferPointer { $0.baseAddress.flatMap { strstr($0, text) } != nil }
        }
        guard contains(" data-new>") else { return [] }
        let forks = (0...).prefix { contains("data-run=\"\($0)\" data-fork") }.count
        return try (0..<max(forks, 1)).map { try self.page("\(path)/film?run=\($0)") }
    }
}

extension ServeClient.Answer {
    /// The body as a C string.
    fileprivate var inflatedBody: [UInt8] {
        guard body.starts(with: [0x1F, 0x8B]) else { return body + [0] }
        // gzip ends with the length of the original.
        let count = body.suffix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
        var (input, output, stream) = (body, [UInt8](repeating: 0, count: count + 1), z_stream())
        input.withUnsafeMutableBufferPointer { source in
            output.withUnsafeMutableBufferPointer { target in
                (stream.next_in, stream.avail_in) = (source.baseAddress, uInt(source.count))
                (stream.next_out, stream.avail_out) = (target.baseAddress, uInt(count))
                withUnsafeMutablePointer(to: &stream) { stream in
                    inflateInit2_(stream, 31, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
                    inflate(stream, Z_FINISH)
                    inflateEnd(stream)
                }
            }
        }
        return output
    }
}
