import Foundation
import NIOCore

/// Writes a zip archive of less than 4 GiB in memory. The format is described in PKWARE's APPNOTE.TXT, section 4.3.
struct ZipArchive {
    private var entries = ByteBuffer()
    private var directory = ByteBuffer()
    private var count = 0
    private let modified = ZipArchive.dosTime(Date())

    private static let version = 20
    /// Version 2.0 on Unix. Some programs ignore the UTF-8 flag of archives that come from DOS.
    private static let creator = 3 << 8 | version
    private static let utf8Flag = 1 << 11
    private static let fileMode = 0o100644

    mutating func add(_ name: String, text: String) {
        let content = ByteBuffer(string: text)
        let deflated = Deflate.compress(content, as: .raw, level: .standard)
        let data = deflated ?? content
        var header = ByteBuffer()
        header.write16(Self.version, Self.utf8Flag, deflated == nil ? 0 : 8, modified.time, modified.date)
        header.write32(Int(Deflate.checksum(content)), data.readableBytes, content.readableBytes)
        header.write16(name.utf8.count, 0)

        directory.write32(0x0201_4B50)
        directory.write16(Self.creator)
        directory.writeImmutableBuffer(header)
        directory.write16(0, 0, 0)
        directory.write32(Self.fileMode << 16, entries.readableBytes)
        directory.writeString(name)

        entries.write32(0x0403_4B50)
        entries.writeImmutableBuffer(header)
        entries.writeString(name)
        entries.writeImmutableBuffer(data)
        count += 1
    }

    var bytes: ByteBuffer {
        var archive = entries
        archive.writeImmutableBuffer(directory)
        archive.write32(0x0605_4B50)
        archive.write16(0, 0, count, count)
        archive.write32(directory.readableBytes, entries.readableBytes)
        archive.write16(0)
        return archive
    }

    private static func dosTime(_ date: Date) -> (time: Int, date: Int) {
        var (seconds, local) = (time_t(date.timeIntervalSince1970), tm())
        localtime_r(&seconds, &local)
        let time: Int32 = local.tm_hour << 11 | local.tm_min << 5 | local.tm_sec / 2
        let years: Int32 = max(local.tm_year - 80, 0)
        let day: Int32 = years << 9 | (local.tm_mon + 1) << 5 | local.tm_mday
        return (Int(time), Int(day))
    }
}

extension ByteBuffer {
    fileprivate mutating func write16(_ values: Int...) {
        for value in values { writeInteger(UInt16(truncatingIfNeeded: value), endianness: .little) }
    }

    fileprivate mutating func write32(_ values: Int...) {
        for value in values { writeInteger(UInt32(truncatingIfNeeded: value), endianness: .little) }
    }
}
