import CArchive
import Foundation

/// Reads an archive's entries one after another: zip, tar or 7z, and single compressed files.
///
/// The names of entries are not checked: they may be absolute or contain `..`.
package final class Archive {
    /// Why an archive cannot be read, as the end of a sentence.
    package struct ReadError: Error {
        package let reason: String

        package init(reason: String) {
            self.reason = reason
        }
    }

    package struct Entry {
        package let name: String
        package let isFile: Bool
        package let isFolder: Bool
        /// The size stated in the archive; 0 if it states none.
        package let sizeBytes: Int
    }

    /// The maximum unpacked size. Anything larger is a mistake or a zip bomb.
    static let maxBytes = 4 << 30

    /// The error for the first entry that was skipped because its header is damaged.
    package private(set) var damage: ReadError?
    private let library: shardlab_archive_library
    private let reader: OpaquePointer
    /// Owns the buffer of an in-memory archive while the reader uses it.
    private let content: UnsafeMutableRawBufferPointer?

    package convenience init(path: String) throws(ReadError) {
        try self.init(content: nil) { library, reader in library.archive_read_open_filename(reader, path, 1 << 16) }
    }

    package convenience init(bytes: [UInt8], isZipOnly: Bool = false) throws(ReadError) {
        let content = UnsafeMutableRawBufferPointer.allocate(byteCount: bytes.count, alignment: 16)
        content.copyBytes(from: bytes)
        try self.init(content: content, isZipOnly: isZipOnly) { library, reader in
            library.archive_read_open_memory(reader, content.baseAddress, content.count)
        }
    }

    private init(
        content: UnsafeMutableRawBufferPointer?, isZipOnly: Bool = false,
        open: (shardlab_archive_library, OpaquePointer) -> Int32
    ) throws(ReadError) {
        self.content = content
        guard let library = Self.library, let reader = library.archive_read_new() else {
            content?.deallocate()
            throw ReadError(reason: "libarchive is not installed. Extract the archive and pass its folder instead")
        }
        self.library = library
        self.reader = reader
        _ = library.archive_read_support_format_zip(reader)
        if !isZipOnly {
            for support in [
                library.archive_read_support_format_tar, library.archive_read_support_format_7zip,
                library.archive_read_support_format_raw, library.archive_read_support_filter_gzip,
                library.archive_read_support_filter_bzip2, library.archive_read_support_filter_xz,
            ] { _ = support?(reader) }
        }
        guard open(library, reader) == ARCHIVE_OK else { throw failure }
    }

    deinit {
        _ = library.archive_read_free(reader)
        content?.deallocate()
    }

    /// Nil after the last entry. Entries with a damaged header are skipped, see `damage`.
    package func next() throws(ReadError) -> Entry? {
        var entry: OpaquePointer?
        var result = ARCHIVE_RETRY
        while result == ARCHIVE_RETRY {
            try checkSize(adding: 0)
            result = Self.withNamesInUTF8 { library.archive_read_next_header(reader, &entry) }
            if result == ARCHIVE_RETRY { damage = damage ?? failure }
        }
        if result == ARCHIVE_EOF { return nil }
        guard result == ARCHIVE_OK || result == ARCHIVE_WARN, let entry else { throw failure }
        let size = Int(library.archive_entry_size(entry))
        try checkSize(adding: size)
        let name = Self.withNamesInUTF8 {
            library.archive_entry_pathname(entry).flatMap {
                EntryName.decoded(Array(UnsafeRawBufferPointer(start: $0, count: strlen($0))))
            }
        }
        let type: mode_t = library.archive_entry_filetype(entry) & S_IFMT
        return Entry(name: name ?? "?", isFile: type == S_IFREG, isFolder: type == S_IFDIR, sizeBytes: size)
    }

    private func checkSize(adding size: Int) throws(ReadError) {
        guard size >= 0, size <= Self.maxBytes - Int(library.archive_filter_bytes(reader, 0)) else {
            throw ReadError(reason: "it holds more than \(Self.maxBytes >> 30) GiB")
        }
    }

    /// Reads up to `count` bytes of the current entry; fewer only at its end.
    package func read(_ count: Int) throws(ReadError) -> [UInt8] {
        var bytes: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: min(count, 1 << 16))
        while bytes.count < count {
            let length = library.archive_read_data(reader, &piece, min(piece.count, count - bytes.count))
            guard length >= 0 else { throw failure }
            if length == 0 { break }
            bytes += piece[..<length]
        }
        return bytes
    }

    private var failure: ReadError {
        let text = library.archive_error_string(reader).map { String(cString: $0) } ?? "it is damaged"
        return ReadError(reason: text)
    }

    /// Nil where libarchive is not installed.
    static let library: shardlab_archive_library? = {
        var library = shardlab_archive_library()
        return shardlab_archive_load(&library) ? library : nil
    }()

    /// Without a UTF-8 locale, libarchive returns no names with non-ASCII characters.
    static func withNamesInUTF8<Result>(_ body: () -> Result) -> Result {
        guard let locale = newlocale(LC_CTYPE_MASK, "C.UTF-8", nil) else { return body() }
        let old = uselocale(locale)
        defer {
            uselocale(old)
            freelocale(locale)
        }
        return body()
    }
}

extension Archive {
    /// The number of leading bytes that `isArchive` needs.
    package static let headBytes = 262

    /// Whether a file that starts with these bytes is an archive or is compressed. Office documents count as archives.
    package static func isArchive(_ head: [UInt8]) -> Bool {
        let starts: [[UInt8]] = [
            Array("PK\u{3}\u{4}".utf8), Array("PK\u{5}\u{6}".utf8), [0x1F, 0x8B], Array("BZh".utf8),
            [0xFD] + Array("7zXZ".utf8), Array("7z".utf8) + [0xBC, 0xAF, 0x27, 0x1C],
        ]
        return starts.contains { head.starts(with: $0) } || head.dropFirst(257).starts(with: Array("ustar".utf8))
    }

    /// The number of entries that the end record of a zip file states; nil without one, as after an interrupted download.
    package static func zipEntryCount(_ bytes: [UInt8]) -> Int? {
        let (recordBytes, maxCommentBytes) = (22, 0xFFFF)
        let last = bytes.count - recordBytes
        let signature: [UInt8] = [0x50, 0x4B, 5, 6]
        for start in stride(from: last, through: max(last - maxCommentBytes, 0), by: -1)
        where bytes[start] == signature[0] && bytes[start...].starts(with: signature) {
            return Int(bytes[start + 10]) | Int(bytes[start + 11]) << 8
        }
        return nil
    }
}

/// The names of an archive's entries.
package enum EntryName {
    /// Foundation has no name for it.
    private static let codePage437: String.Encoding = String.Encoding(rawValue: 0x8000_0400)

    /// Metadata files created by the Finder, version control and similar tools.
    package static func isHidden(_ path: String) -> Bool {
        path.split(separator: "/").contains { $0.hasPrefix(".") && $0 != "." && $0 != ".." || $0 == "__MACOSX" }
            || ["Thumbs.db", "desktop.ini"].contains { path == $0 || path.hasSuffix("/\($0)") }
    }

    /// A zip name without the UTF-8 flag is in code page 437. Many programs write UTF-8 without setting the flag, though.
    static func decoded(_ bytes: [UInt8]) -> String? {
        String(validating: bytes, as: UTF8.self) ?? String(bytes: bytes, encoding: codePage437)
    }
}
