import NIOCore
import SystemIO

extension ByteBuffer {
    func gzipped(level: Gzip.Level) -> ByteBuffer? {
        withUnsafeReadableBytes { Gzip.compress($0, level: level) }.map { ByteBuffer(bytes: $0) }
    }
}
