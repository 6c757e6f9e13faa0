import CArchive
import Foundation

/// Writes a zip archive in memory, with libarchive.
package final class ZipWriter {
    package enum Failure: Error, Equatable {
        case libraryMissing
        case failed(reason: String)
    }

    private let library: shardlab_archive_library
    private let writer: OpaquePointer
    private let output = Output()

    private final class Output {
        var bytes: [UInt8] = []
    }

    /// The archive with the files that `fill` adds.
    package static func archive(_ fill: (ZipWriter) throws -> Void) throws -> [UInt8] {
        try archive(with: Archive.library, fill)
    }

    static func archive(with library: shardlab_archive_library?, _ fill: (ZipWriter) throws -> Void) throws -> [UInt8] {
        guard let library else { throw Failure.libraryMissing }
        let zip = try ZipWriter(library)
        try fill(zip)
        try zip.check(library.archive_write_close(zip.writer))
        return zip.output.bytes
    }

    private init(_ library: shardlab_archive_library) throws {
        guard let writer = library.archive_write_new() else { throw Failure.failed(reason: "out of memory") }
        (self.library, self.writer) = (library, writer)
        try check(library.archive_write_set_format_zip(writer))
        // Otherwise the archive is padded for a tape drive.
        try check(library.archive_write_set_bytes_per_block(writer, 0))
        let append: @convention(c) (OpaquePointer?, UnsafeMutableRawPointer?, UnsafeRawPointer?, Int) -> Int = {
            _, output, bytes, count in
            guard let output else { return -1 }
            Unmanaged<Output>.fromOpaque(output).takeUnretainedValue().bytes += UnsafeRawBufferPointer(
                start: bytes, count: count)
            return count
        }
        try check(library.archive_write_open(writer, Unmanaged.passUnretained(output).toOpaque(), nil, append, nil))
    }

    deinit { _ = library.archive_write_free(writer) }

    /// Without `isDated` the entry has no time, so that the same files always give the same archive.
    package func add(_ name: String, _ content: [UInt8], isDated: Bool = true) throws {
        guard let entry = library.archive_entry_new() else { throw Failure.failed(reason: "out of memory") }
        defer { library.archive_entry_free(entry) }
        library.archive_entry_set_mode(entry, S_IFREG | 0o644)
        library.archive_entry_set_size(entry, Int64(content.count))
        if isDated { library.archive_entry_set_mtime(entry, time(nil), 0) }
        let status: Int32 = Archive.withNamesInUTF8 {
            library.archive_entry_copy_pathname(entry, name)
            return library.archive_write_header(writer, entry)
        }
        try check(status)
        guard library.archive_write_data(writer, content, content.count) == content.count else { throw failure }
    }

    private func check(_ status: Int32) throws {
        if status != 0 { throw failure }
    }

    private var failure: Failure {
        .failed(reason: library.archive_error_string(writer).map { String(cString: $0) } ?? "unknown error")
    }
}
