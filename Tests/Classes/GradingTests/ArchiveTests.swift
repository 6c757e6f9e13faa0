import Foundation
import Grading
import LabEngine
import TestSupport
import Testing

@Suite("Archives are read as tar and unzip read them", .requires("python3"))
struct ArchiveTests {
    private let room: Classroom

    init() throws {
        room = try Classroom()
        try room.play("Bo")
        try room.write(room.prepare("Bo").text, to: "work")
    }

    private func pack(_ script: String) throws {
        try TestProcess.output(
            of: ["python3", "-c", "import tarfile, zipfile\n" + script], in: URL(filePath: room.path("")))
    }

    private func accepted(in results: [VerifiedFile]) -> [String] {
        results.filter(\.verification.accepted).map { String($0.file.split(separator: "/").last ?? "") }
    }

    @Test("The files after a damaged tar header are graded, and the damage is reported")
    func damagedHeader() throws {
        try pack(
            """
            with tarfile.open("all.tar", "w", format=tarfile.USTAR_FORMAT) as tar:
                for name in "abcd": tar.add("work", name)
            data = bytearray(open("all.tar", "rb").read())
            data[tarfile.open("all.tar").getmember("b").offset] ^= 1
            open("all.tar", "wb").write(data)
            """)
        let results = try room.verify("all.tar")
        #expect(accepted(in: results) == ["a", "c", "d"])
        #expect(results.last?.verification.reason?.hasPrefix("Part of the archive cannot be read") == true)
    }

    @Test("Zip names without the UTF-8 flag are UTF-8 if they can be, and otherwise code page 437")
    func names() throws {
        try pack(
            """
            names = ["Jörg".encode("cp437"), "Jürg".encode("cp437"), "Zoë".encode(), "ß²".encode("cp437") + b"-x"]
            with zipfile.ZipFile("all.zip", "w") as archive:
                for mark in "ABCD": archive.write("work", "@" + mark * 3)
            data = open("all.zip", "rb").read()
            for mark, name in zip("ABCD", names): data = data.replace(b"@" + mark.encode() * 3, name)
            open("all.zip", "wb").write(data)
            """)
        #expect(try accepted(in: room.verify("all.zip")) == ["Jörg", "Jürg", "Zoë", "ß²-x"])
    }
}
