package import Foundation
package import LabEngine
package import LabFormat
import ShellSyntax

/// The folders in which labs and courses are looked up by name: the nearest folder `labs`, then the bundled labs.
package struct LabSearchPath: Sendable {
    /// In the order in which they are searched; the bundled labs are last.
    package let folders: [LabsFolder]

    /// The folder that is searched first.
    package var nearest: LabsFolder { folders[0] }

    /// Only the labs that are part of the program.
    package static let bundled = LabSearchPath(nearest: .bundled)

    package init(nearest: LabsFolder) {
        self.init([nearest])
    }

    /// `own` is searched before the bundled labs.
    package init(_ own: [LabsFolder]) {
        folders = own.filter { !$0.isBundled } + [.bundled]
    }

    /// Starts with the first folder `labs` that has Markdown files, in `directory` or above it.
    package init(from directory: URL) {
        var folder = directory.standardizedFileURL
        while true {
            let labs = LabsFolder(root: folder.appending(path: "labs", directoryHint: .isDirectory))
            let above = folder.deletingLastPathComponent()
            if !labs.topics.isEmpty || above.path == folder.path {
                self.init(labs.topics.isEmpty ? [] : [labs])
                return
            }
            folder = above
        }
    }

    /// The first folder that has a lab.
    package func folder(ofLab id: String) -> LabsFolder? {
        folders.first { $0.ids().contains(id) }
    }

    /// The texts of a lab given as `topic/name` or as a path, with the enhancement files that it needs.
    package func texts(of name: String) throws(LibraryError) -> LogicTexts {
        if name.hasSuffix(".md") || name.hasPrefix("/") || name.hasPrefix(".") {
            return try LabsFolder.texts(ofFile: name)
        }
        guard let folder = folder(ofLab: name) else {
            try LabFileName.check(name)
            throw unknownLab(name)
        }
        return try folder.texts(ofLab: name)
    }

    /// Nil if no folder has a course with this name.
    package func course(named name: String) throws(LibraryError) -> Course? {
        for folder in folders {
            if let course = try folder.course(name) { return course }
        }
        return nil
    }

    /// The course that `--course` names; nil for an unknown name, which a group of learners may use as its label.
    ///
    /// - Throws: an error for a likely typo in a course's name.
    package func course(played name: String) throws(LibraryError) -> Course? {
        guard !name.isEmpty else { return nil }
        if let course = try course(named: name) { return course }
        if let near = ShellSyntax.nearest(name, in: folders.flatMap { $0.courseNames() }) {
            throw LibraryError("There is no course \"\(name)\". Did you mean \(near)?")
        }
        return nil
    }

    /// The course's labs, without those that cannot be read.
    package func labs(of course: Course) -> [Lab] {
        course.labs.compactMap { entry in
            (try? texts(of: entry.lab.name)).flatMap { try? PlayableLab.edition($0).lab }
        }
    }
}
