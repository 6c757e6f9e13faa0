package import DataFiles
package import ShellSyntax

/// Reads Compose files, the files that they mount, and other files for the hosts of a sandbox.
package final class HostFolderReader {
    package private(set) var folder: HostFolder = HostFolder()
    /// The files of `folder`, and those that were named but cannot be read.
    private(set) var attached: [AttachedFile] = []

    static let maxFiles: Int = 64
    static let maxFileBytes: Int = 64 << 10

    private let name: String
    private let files: LabFiles
    private let read: (String) -> AttachedFile
    private lazy var listing: [String] = files.listing()
    /// The files of a directory that are too large or not text.
    private var skipped: [String] = []

    /// - Parameter name: The folder's name, which is the default name of a Compose project.
    package init(name: String, files: LabFiles, read: ((String) -> AttachedFile)? = nil) {
        self.name = name
        self.files = files
        self.read = read ?? files.attachedFile
    }

    /// Adds a file, or the text files in a directory.
    package func addFiles(_ path: String) throws(DataProblem) {
        if try !addIfPresent(path) { _ = try add(path) }
        // This throws the reason.
        while let path = skipped.popLast() { _ = try add(path) }
    }

    package func addCompose(_ path: String) throws(DataProblem) {
        let file = try add(path)
        guard let content = file.content else {
            // A submission has only the hashes of its files, and any of them may be mounted.
            attached += listing.map(read)
            return
        }
        guard !folder.projects.contains(where: { $0.path == file.path }) else { return }
        var project: ComposeProject
        do {
            let text = String(decoding: content.text, as: UTF8.self)
            project = try ComposeReader.read(text, path: file.path, folderName: name) { [self] path in
                _ = try? addIfPresent(path)
                return folder.files.first { $0.path == LabFiles.normalized(path) }?.text
            }
        } catch {
            throw DataProblem("\(file.path)\(error.line.map { ":\($0)" } ?? ""): \(error.message)", error.remedy)
        }
        var seen: Set<String> = []
        for mount in project.services.flatMap(\.mounts) where !Self.isWrittenByServer(mount.target) {
            guard case .path(let source) = mount.source, seen.insert(source).inserted, try !addIfPresent(source) else {
                continue
            }
            skipped.append(source)
        }
        if !skipped.isEmpty {
            let names = skipped.prefix(5).map { "`\($0)`" } + (skipped.count > 5 ? ["and others"] : [])
            project.warnings.append(
                "Only text files of at most \(Self.maxFileBytes >> 10) KiB in the folder are mounted, so this is not read: "
                    + "\(names.joined(separator: ", ")).")
        }
        skipped = []
        folder.projects.append(project)
    }

    private static func isWrittenByServer(_ target: String) -> Bool {
        ["data", "data/db", "data/configdb", "var/log/mongodb", "etc/localtime"].contains(
            LabFiles.normalized(String(target.dropFirst())))
    }

    /// In a directory, skips hidden files, and Markdown files because labs contain their solutions.
    private func addIfPresent(_ path: String) throws(DataProblem) -> Bool {
        guard let path = LabFiles.normalized(path) else { return false }
        let children = listing.filter {
            (path.isEmpty || $0.hasPrefix(path + "/")) && !$0.hasSuffix(".md") && !("/" + $0).contains("/.")
        }
        var isPresent = false
        for path in children.isEmpty ? [path] : children {
            guard case let file = read(path), !file.hash.isEmpty, file.content?.text.count ?? 0 <= Self.maxFileBytes
            else {
                if !children.isEmpty { skipped.append(path) }
                continue
            }
            _ = try add(path)
            isPresent = true
        }
        return isPresent
    }

    private func add(_ path: String) throws(DataProblem) -> AttachedFile {
        let file = read(AttachedFile(named: path).path)
        guard !attached.contains(file) else { return file }
        guard folder.files.count < Self.maxFiles else {
            throw DataProblem(
                "With `\(path)`, the hosts exceed the limit of \(Self.maxFiles) files", "Mount or name fewer files")
        }
        attached.append(file)
        guard !file.hash.isEmpty else { throw file.readProblem }
        guard let text = file.content?.text else { return file }
        guard text.count <= Self.maxFileBytes else {
            throw DataProblem(
                "`\(path)` is larger than the limit of \(Self.maxFileBytes >> 10) KiB for a file on a host",
                "Shorten it, or load its documents with `data`")
        }
        folder.files.append(HostFolder.File(path: file.path, text: String(decoding: text, as: UTF8.self)))
        return file
    }
}

extension Lab {
    /// Reads the files that the sandbox's `compose` and `files` name.
    mutating func attachHostFiles(from files: LabFiles, findings: Findings, read: @escaping (String) -> AttachedFile) {
        let reader = HostFolderReader(name: id.split(separator: "/").dropLast().joined(), files: files, read: read)
        for parameter in sandbox where parameter.key == "compose" || parameter.key == "files" {
            let paths: [String] =
                switch parameter.value {
                case .text(let path): [path]
                case .list(let paths): paths
                case .records: []
                }
            if paths.isEmpty {
                findings.report(
                    .value, at: parameter.position, "`\(parameter.key)` names no file",
                    "Write a path or a list of paths")
            }
            for path in paths {
                let (position, known) = (parameter.places[path] ?? parameter.position, reader.folder.projects.count)
                do {
                    if parameter.key == "compose" { try reader.addCompose(path) } else { try reader.addFiles(path) }
                } catch {
                    findings.report(.dataFile, at: position, error.message, error.remedy)
                }
                for warning in reader.folder.projects.dropFirst(known).flatMap(\.warnings) {
                    findings.report(
                        .compose, at: position, String(warning.dropLast()), "Change or remove that in `\(path)`")
                }
            }
        }
        hostFolder = reader.folder
        hostFiles = reader.attached.sorted { $0.path < $1.path }
    }
}
