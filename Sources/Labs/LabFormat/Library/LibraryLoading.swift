import Foundation

extension Library {
    /// Reads the Markdown files of a labs folder: `root/<topic>/*.md` and `root/courses/*.md`.
    ///
    /// A file that cannot be read becomes a diagnostic. Throws only if the folder itself cannot be read. `unsaved`
    /// replaces the file with its topic and name, which need not exist.
    package static func load(root: String, unsaved: File? = nil) throws -> Library {
        let manager = FileManager.default
        var files: [File] = unsaved.map { [$0] } ?? []
        let replaced: String? = unsaved.map { LabPath.id(of: URL(filePath: $0.path).standardizedFileURL.path) + ".md" }
        var unreadable: [Diagnostic] = []
        for topic in try manager.contentsOfDirectory(atPath: root).sorted() where !topic.hasPrefix(".") {
            let folder = root + "/" + topic
            guard let names = try? manager.contentsOfDirectory(atPath: folder) else { continue }
            for name in names.sorted() where name.hasSuffix(".md") && !name.hasPrefix(".") {
                if "\(topic)/\(name)" == replaced { continue }
                switch file(folder + "/" + name) {
                case .success(let file): files.append(file)
                case .failure(let diagnostic): unreadable.append(diagnostic)
                }
            }
        }
        return Library(files, unreadable: unreadable, isFolder: true)
    }

    /// Warns of the labs that `load` does not find, because they are directly in the folder or below a topic's.
    package static func misplacedLabs(inFolder root: String) -> [Diagnostic] {
        let paths = (try? FileManager.default.subpathsOfDirectory(atPath: root)) ?? []
        return paths.sorted().compactMap { path in
            let parts = path.split(separator: "/")
            guard path.hasSuffix(".md"), parts.count != 2, !parts.contains(where: { $0.hasPrefix(".") }),
                let file = try? file(root + "/" + path).get(),
                parseLab(bytes: file.bytes, path: file.path, files: file.files).lab?.steps.contains(where: {
                    $0.points > 0
                }) ?? false
            else { return nil }
            return .at(
                1, 1, file.path, "This lab is not in a topic's folder, so it is neither listed nor checked",
                "Move it to `\(root)/TOPIC/\(parts[parts.count - 1])`", Rule.unknownLab.asWarning)
        }
    }

    /// Reads one file, at most one byte more than a lab may have.
    package static func file(_ path: String) -> Result<File, Diagnostic> {
        do {
            let handle = try FileHandle(forReadingFrom: URL(filePath: path))
            defer { try? handle.close() }
            let data = try handle.read(upToCount: LabSource.maximumBytes + 1) ?? Data()
            guard data.count <= LabSource.maximumBytes else {
                let size = (try? handle.seekToEnd()).map(Int.init).flatMap { $0 >= data.count ? $0 : nil }
                return .failure(LabSource.tooLarge(path, bytes: size))
            }
            return .success(File(path: path, bytes: Array(data), files: LabFiles(besideFile: path)))
        } catch {
            return .failure(
                .at(
                    1, 1, path, "Cannot read the file: \(error.localizedDescription)",
                    "Check its name and permissions", .fileEncoding))
        }
    }
}
