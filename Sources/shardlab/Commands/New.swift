import ArgumentParser
import Authoring
import Foundation
import LabLibrary
import SystemIO

/// Writes a lab to begin with.
struct New: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write a small lab to begin with, which passes lint and test.",
        discussion: "The file goes into the nearest folder labs; without one, into a new one here.")

    @Argument(help: "topic/name, in small letters, digits and dashes.")
    var lab: String

    func run() throws {
        let parts = lab.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2, parts.allSatisfy(Self.isName), parts[0] != LabsFolder.courses,
            parts[1] != "enhancements"
        else {
            throw Problem("\"\(lab)\" is no name for a lab. Write topic/name in small letters, digits and dashes.")
        }
        let folder = LabSearchPath.current.nearest.diskPath ?? "labs"
        let path = DisplayPath.relative("\(folder)/\(lab).md")
        try Self.write(LabTemplate.text(title: Self.title(parts[1])), to: path)
        let next = ["preview \(lab)", "lint \(path)", "run \(lab)", "test \(lab) --seeds 5"].map { "  shardlab \($0)" }
        try Console.print((["\(path) is written. Change it in an editor, then:"] + next).joined(separator: "\n"))
    }

    private static func isName(_ text: String) -> Bool {
        guard let first = text.utf8.first, first != UInt8(ascii: "-") else { return false }
        return text.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"): true
            default: false
            }
        }
    }

    /// "Shard keys" for `shard-keys`.
    private static func title(_ name: String) -> String {
        let words = name.replacing("-", with: " ")
        return words.prefix(1).uppercased() + words.dropFirst()
    }

    /// Creates the file; one that exists is left alone.
    private static func write(_ text: String, to path: String) throws {
        do {
            try FileManager.default.createDirectory(
                atPath: LabFolderFiles.parent(path), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: URL(filePath: path), options: .withoutOverwriting)
        } catch {
            guard FileManager.default.fileExists(atPath: path) else {
                throw Problem("\(path) cannot be written. Check whether you may write there.")
            }
            throw Problem("\(path) exists and is left as it is. Choose another name.")
        }
    }
}
