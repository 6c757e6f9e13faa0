import Foundation

/// Writes a zip archive in memory, with libarchive.
package final class ZipWriter {
    package enum Failure: Error, Equatable {
        case libraryMissing
        case failed(reason: String)
    }

    private let library: Library
    private let writer: OpaquePointer
    private let output = Output()

    private final class Output {
        var bytes: [UInt8] = []
    }

    /// The archive with the files that `fill` adds.
    package static func archive(_ fill: (ZipWriter) throws -> Void) throws -> [UInt8] {
        try archive(with: Library.installed, fill)
    }

    static func archive(with library: Library?, _ fill: (ZipWriter) throws -> Void) throws -> [UInt8] {
        guard let library else { throw Failure.libraryMissing }
        let zip = try ZipWriter(library)
        try fill(zip)
        try zip.check(library.close(zip.writer))
        return zip.output.bytes
    }

    private init(_ library: Library) throws {
        guard let writer = library.new() else { throw Failure.failed(reason: "out of memory") }
        (self.library, self.writer) = (library, writer)
        try check(library.setZipFormat(writer))
        // Otherwise the archive is padded for a tape drive.
        try check(library.setBytesPerBlock(writer, 0))
        let append: Library.WriteCallback = { _, output, bytes, count in
            Unmanaged<Output>.fromOpaque(output).takeUnretainedValue().bytes += UnsafeRawBufferPointer(
                start: bytes, count: count)
            return count
        }
        try check(library.open(writer, Unmanaged.passUnretained(output).toOpaque(), nil, append, nil))
    }

    deinit { _ = library.free(writer) }

    /// Without `isDated` the entry has no time, so that the same files always give the same archive.
    package func add(_ name: String, _ content: [UInt8], isDated: Bool = true) throws {
        guard let entry = library.newEntry() else { throw Failure.failed(reason: "out of memory") }
        defer { library.freeEntry(entry) }
        library.setMode(entry, S_IFREG | 0o644)
        library.setSize(entry, Int64(content.count))
        if isDated { library.setModified(entry, time(nil), 0) }
        let status: Int32 = Archive.withNamesInUTF8 {
            library.setName(entry, name)
            return library.writeHeader(writer, entry)
        }
        try check(status)
        guard library.writeData(writer, content, content.count) == content.count else { throw failure }
    }

    private func check(_ status: Int32) throws {
        if status != 0 { throw failure }
    }

    private var failure: Failure {
        .failed(reason: library.errorString(writer).map { String(cString: $0) } ?? "unknown error")
    }
}

extension ZipWriter {
    /// The functions of libarchive's writer. Like its reader, it is loaded on first use.
    struct Library: Sendable {
        typealias Action = @convention(c) (OpaquePointer) -> Int32
        typealias WriteCallback =
            @convention(c) (OpaquePointer, UnsafeMutableRawPointer, UnsafeRawPointer?, Int) -> Int
        typealias Open =
            @convention(c) (OpaquePointer, UnsafeMutableRawPointer, OpaquePointer?, WriteCallback, OpaquePointer?) ->
            Int32

        static let installed = try? Library(file: "libarchive.so.13")

        let new: @convention(c) () -> OpaquePointer?
        let setZipFormat: Action
        let setBytesPerBlock: @convention(c) (OpaquePointer, Int32) -> Int32
        let open: Open
        let writeHeader: @convention(c) (OpaquePointer, OpaquePointer) -> Int32
        let writeData: @convention(c) (OpaquePointer, UnsafeRawPointer?, Int) -> Int
        let close: Action
        let free: Action
        let errorString: @convention(c) (OpaquePointer) -> UnsafePointer<CChar>?
        let newEntry: @convention(c) () -> OpaquePointer?
        let setName: @convention(c) (OpaquePointer, UnsafePointer<CChar>) -> Void
        let setMode: @convention(c) (OpaquePointer, mode_t) -> Void
        let setSize: @convention(c) (OpaquePointer, Int64) -> Void
        let setModified: @convention(c) (OpaquePointer, time_t, Int) -> Void
        let freeEntry: @convention(c) (OpaquePointer) -> Void

        init(file: String) throws {
            guard let handle = dlopen(file, RTLD_NOW | RTLD_LOCAL) else { throw Failure.libraryMissing }
            func function<Function>(_ name: String) throws -> Function {
                guard let symbol = dlsym(handle, name) else { throw Failure.libraryMissing }
                return unsafeBitCast(symbol, to: Function.self)
            }
            new = try function("archive_write_new")
            setZipFormat = try function("archive_write_set_format_zip")
            setBytesPerBlock = try function("archive_write_set_bytes_per_block")
            open = try function("archive_write_open")
            writeHeader = try function("archive_write_header")
            writeData = try function("archive_write_data")
            close = try function("archive_write_close")
            free = try function("archive_write_free")
            errorString = try function("archive_error_string")
            newEntry = try function("archive_entry_new")
            setName = try function("archive_entry_copy_pathname")
            setMode = try function("archive_entry_set_mode")
            setSize = try function("archive_entry_set_size")
            setModified = try function("archive_entry_set_mtime")
            freeEntry = try function("archive_entry_free")
        }
    }
}
