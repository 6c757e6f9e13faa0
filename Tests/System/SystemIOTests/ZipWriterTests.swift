import Testing

@testable import SystemIO

@Suite struct ZipWriterTests {
    @Test("Names and contents are read back, and names are marked as UTF-8")
    func roundTrip() throws {
        let files: [(String, [UInt8])] = [("jürgen-王.submission", Array(repeating: 7, count: 200_000)), ("empty", [])]
        let bytes = try ZipWriter.archive { zip in for (name, content) in files { try zip.add(name, content) } }
        #expect(bytes.count < 2_000 && bytes[7] & 8 != 0)
        let archive = try Archive(bytes: bytes)
        for (name, content) in files {
            #expect(try archive.next()?.name == name)
            #expect(try archive.read(1 << 20) == content)
        }
        #expect(try archive.next() == nil)
    }

    @Test func missingLibrary() {
        let error = #expect(throws: ZipWriter.Failure.self) {
            try ZipWriter.archive(with: nil) { _ in }
        }
        #expect(error == .libraryMissing)
    }
}
