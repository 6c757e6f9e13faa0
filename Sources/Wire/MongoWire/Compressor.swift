import CZlib

/// The algorithms of OP_COMPRESSED that are available, by their ID.
package enum Compressor: UInt8, Sendable, CaseIterable {
    case noop = 0
    case zlib = 2

    /// The name used in the `compression` field of hello.
    package var name: String { self == .zlib ? "zlib" : "noop" }

    /// The maximum compression ratio of deflate.
    private static let maxRatio = 1_032

    /// Appends exactly `count` bytes.
    func expand(_ input: UnsafeRawBufferPointer, count: Int, to output: inout [UInt8]) throws(FrameError) {
        guard self == .zlib else {
            guard input.count == count else { throw .badCompression }
            return output.append(contentsOf: input)
        }
        guard count > 0, count <= input.count * Self.maxRatio else { throw .badCompression }
        let start: Int = output.count
        output.append(contentsOf: repeatElement(0, count: count))
        var written = uLongf(count)
        let status: Int32 = output.withUnsafeMutableBufferPointer { target in
            uncompress(
                target.baseAddress?.advanced(by: start), &written,
                input.baseAddress?.assumingMemoryBound(to: UInt8.self), uLong(input.count))
        }
        guard status == Z_OK, written == count else { throw .badCompression }
    }

    /// Nil if zlib runs out of memory.
    func compress(_ input: [UInt8]) -> [UInt8]? {
        guard self == .zlib else { return input }
        var written: uLongf = compressBound(uLong(input.count))
        var output = [UInt8](repeating: 0, count: Int(written))
        guard compress2(&output, &written, input, uLong(input.count), Z_BEST_SPEED) == Z_OK else { return nil }
        output.removeLast(output.count - Int(written))
        return output
    }
}
