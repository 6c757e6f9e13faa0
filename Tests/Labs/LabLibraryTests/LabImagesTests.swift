import Foundation
import LabEngine
import LabFormat
import LabLibrary
import TestSupport
import Testing

struct LabImagesTests {
    private static func svg(width: Int) -> [UInt8] {
        Array("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 \(width) 1\"></svg>".utf8)
    }

    private static let lab = """
        ---
        title: A lab
        difficulty: beginner
        minutes: 1
        modes: [lab]
        sandbox: { shards: 2 }
        data: [{ file: a.csv, into: test.a }]
        ---

        ## Read

        ```step
        minutes: 1
        points: 0
        enhancement: t.more
        ```

        ![A shard](a.svg)
        """

    @Test func anEnhancementsImageIsInItsOwnFolderOfTheSearchPath() throws {
        let enhancements = Array("---\ntitle: More\n---\n\n## t.more\n\n![A shard](a.svg)\n".utf8)
        let library = LabSearchPath(folders: [
            LabsFolder(name: "own", files: ["t/lab.md": Array(Self.lab.utf8), "t/a.svg": Self.svg(width: 1)]),
            LabsFolder(name: "pack", files: ["t/enhancements.md": enhancements, "t/a.svg": Self.svg(width: 2)]),
        ])
        let images = library.images(of: try library.texts(of: "t/lab"))
        #expect(images.file("./a.svg")?.bytes() == Self.svg(width: 1))
        #expect(
            images.file("a.svg", enhancement: "t.more")?.dataAddress()
                == "data:image/svg+xml;base64," + Data(Self.svg(width: 2)).base64EncodedString())
    }

    @Test func aWatchReportsEachChangeOfANamedFileOnce() throws {
        let folder = try temporaryFolder()
        try folder.write(Self.lab.utf8, to: "lab.md")
        let (path, library) = (folder.path + "/lab.md", LabSearchPath.bundled)
        let texts = try library.texts(of: path)
        var images = library.images(of: texts)
        var watch = LabWatch([path])
        watch.follow(LabWatch.files(namedBy: texts, images))
        func polls() -> [Bool] { (0..<3).map { _ in watch.hasChange([path]) } }
        try folder.write(Self.svg(width: 1), to: "unnamed.svg")
        #expect(polls() == [false, false, false])
        for (name, bytes) in [("a.csv", Array("a\n1\n".utf8)), ("a.svg", Self.svg(width: 10)), ("lab.md", [])] {
            try folder.write(bytes, to: name)
            #expect(polls() == [false, true, false], "\(name)")
        }
        images = library.images(of: texts, known: images)
        #expect(images.file("a.svg")?.info.width == 10)
        try folder.remove("a.svg")
        #expect(polls() == [false, true, false])
    }
}
