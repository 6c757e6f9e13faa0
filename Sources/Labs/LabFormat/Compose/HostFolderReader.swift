package import DataFiles
package import ShellSyntax

/// Reads Compose files, the files that they mount, and other files for the hosts of a sandbox.
package final class HostFolderReader {
    package private(set) var folder: HostFolder = HostFolder()
    /// The files of `folder`, and those that were named but cannot be read.
    private(set) var attached: [AttachedFile] = []
    /// The texts of `.env` and of each `env_file`, by path.
    package private(set) var variableFiles: [String: String] = [:]
    /// The variables of each project.
    private var variables: [ComposeVariables] = []

    static let maxFiles: Int = 64
    static let maxFileBytes: Int = 64 << 10

    private let name: String
    private let files: LabFiles
    /// Whether the files are the user's own. Mounted files beyond the limit are then skipped instead of being an error.
    private var isOwnProject: Bool = false
    private let read: (String) -> AttachedFile
    private lazy var listing: [String] = files.listing()
    /// The files of a directory that are too large or not text.
    private var skipped: [String] = []
    /// The files of variables that have another encoding than UTF-8.
    private var undecodedFiles: Set<String> = []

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
        hideVariableFiles()
    }

    /// - Parameter variablesFile: Replaces the `.env` beside the file.
    package func addCompose(_ path: String, variablesFile: String? = nil) throws(DataProblem) {
        let file = try add(path)
        guard let content = file.content else {
            // A submission has only the hashes of its files, and any of them may be mounted.
            attached += listing.map(read)
            return
        }
        guard !folder.projects.contains(where: { $0.path == file.path }) else { return }
        var project: ComposeProject
        let text = String(decoding: content.text, as: UTF8.self)
        do {
            let result = try ComposeReader.read(
                text, as: files.origin.hasLenientYAML ? .lenient : .goYAML, path: file.path, folderName: name,
                variablesFile: variablesFile, file: addVariables)
            project = result.0
            variables.append(result.1)
        } catch {
            let error = YAMLFile.invisibleCharacter(in: text) ?? error
            throw DataProblem("\(file.path)\(error.line.map { ":\($0)" } ?? ""): \(error.message)", error.remedy)
        }
        if let other = overrideFile(of: file.path) {
            project.warnings.append("`\(other)` is left out, because Compose files are not merged.")
        }
        if let problem = YAMLFile.invisibleCharacter(in: text) {
            project.warnings.append("Line \(problem.line ?? 1): \(problem.message). \(problem.remedy).")
        }
        for path in variableFiles.keys.sorted() {
            guard let bytes = try? files.read(path, maxBytes: 2 * Self.maxFileBytes).get(), bytes.contains(0) else {
                continue
            }
            project.warnings.append("`\(path)` is in UTF-16, and Docker Compose reads only UTF-8.")
        }
        project.warnings += undecodedFiles.sorted().map { "`\($0)` is not read, because it is not encoded as UTF-8." }
        undecodedFiles = []
        var seen: Set<String> = []
        for mount in project.services.flatMap(\.mounts) where !Self.isWrittenByServer(mount.target) {
            guard case .path(let source) = mount.source, seen.insert(source).inserted, try !addIfPresent(source) else {
                continue
            }
            if let reason = absence(of: source) {
                project.warnings.append("The mount `\(source)` is not read, because it \(reason).")
            } else {
                skipped.append(source)
            }
        }
        if !skipped.isEmpty {
            let names = skipped.prefix(5).map { "`\($0)`" } + (skipped.count > 5 ? ["and others"] : [])
            project.warnings.append(
                "Only up to \(Self.maxFiles) text files of at most \(Self.maxFileBytes >> 10) KiB in the folder are mounted, "
                    + "so this is not read: \(names.joined(separator: ", ")).")
        }
        skipped = []
        folder.projects.append(project)
        hideVariableFiles()
    }

    /// The file that `docker compose` without `-f` merges into this one.
    private func overrideFile(of path: String) -> String? {
        let name = path.split(separator: "/").last ?? ""
        guard ComposeProject.defaultFileNames.contains(String(name)) else { return nil }
        return ComposeProject.defaultFileNames.map { path.dropLast(name.count) + $0.replacing(".", with: ".override.") }
            .first(where: listing.contains)
    }

    private func absence(of path: String) -> String? {
        switch files.read(path, maxBytes: 0) {
        case .failure(.missing): "does not exist"
        case .failure(.outsideFolder): "is outside the folder"
        default: hasOtherEncoding(path) ? "is not encoded as UTF-8" : nil
        }
    }

    private func hasOtherEncoding(_ path: String) -> Bool {
        guard let bytes = try? files.read(path, maxBytes: Self.maxFileBytes).get() else { return false }
        return !bytes.contains(0) && TextDecoding.text(of: bytes) == nil
    }

    private func addVariables(_ path: String) -> HostFolder.File? {
        guard let path = LabFiles.normalized(path) else { return nil }
        for candidate in [path, SharedVariables.packablePath(path)] {
            _ = try? addIfPresent(candidate)
            guard let text = variableFiles[candidate] ?? folder.files.first(where: { $0.path == candidate })?.text
            else { continue }
            variableFiles[candidate] = text
            return HostFolder.File(path: candidate, text: text)
        }
        if hasOtherEncoding(path) { undecodedFiles.insert(path) }
        return nil
    }

    /// In a lab, that includes a mounted file that is named like one.
    private func hideVariableFiles() {
        for file in folder.files where !isOwnProject && SharedVariables.isFile(file.path) {
            variableFiles[file.path] = file.text
        }
        folder.files.removeAll { variableFiles[$0.path] != nil }
    }

    /// Whether a container has this file as its `env_file`, so that it must exist.
    package func isPassedToContainer(_ path: String) -> Bool { variables.contains { $0.passedFiles.contains(path) } }

    /// The entries of `variableFiles` that the simulated services read.
    ///
    /// - Parameter commands: What may run in the containers, besides their own commands and the hosts' files.
    package func neededVariables(by commands: [String]) -> Set<VariableEntry> {
        let shared = sharedVariables(commands)
        return Set(variables.flatMap { $0.neededEntries(shared) })
    }

    private func sharedVariables(_ commands: [String]) -> SharedVariables {
        let words = folder.projects.flatMap(\.services).flatMap { ($0.entrypoint ?? []) + $0.command + $0.healthCheck }
        let scripts = folder.files.filter { SharedVariables.canBeUsed(byFile: $0.path) }.map(\.text)
        return SharedVariables(usedIn: commands + words + scripts)
    }

    /// Removes from the containers the variables of each `env_file` that nothing uses.
    func removePrivateVariables(except needed: Set<String>, commands: [String]) {
        let shared = sharedVariables(commands)
        for (index, project) in folder.projects.enumerated() {
            folder.projects[index].services = project.services.map { service in
                var service = service
                let kept = needed.union(service.ownVariables)
                service.environment = service.environment.filter { name, _ in
                    kept.contains(name) || shared.contains(name)
                }
                return service
            }
        }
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
            if isOwnProject, folder.files.count >= Self.maxFiles, !attached.contains(file) {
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

extension HostFolderReader {
    private static let maxProjectFiles: Int = 256
    private static let projectSuffixes: [String] = [".sh", ".js", ".conf", ".json"]
    /// Leaves room for the working directory within a host's limit on paths.
    private static let maxPathBytes: Int = 150

    /// Reads the user's own Compose file, with the scripts and data in its folder. A lab gets only the files it names.
    package static func project(_ path: String, variablesFile: String?, name: String, files: LabFiles)
        throws(DataProblem) -> HostFolder
    {
        let reader = HostFolderReader(name: name, files: files) { other in
            if other == path { return files.attachedFile(other) }
            let bytes = other.utf8.count <= maxPathBytes ? try? files.read(other, maxBytes: maxFileBytes).get() : nil
            return AttachedFile(path: other, content: bytes.flatMap { try? FileContent.decoding($0) })
        }
        reader.isOwnProject = true
        if let variablesFile, reader.addVariables(variablesFile) == nil {
            throw DataProblem("Cannot read `\(variablesFile)`", "It must be a UTF-8 file in the Compose file's folder")
        }
        try reader.addCompose(path, variablesFile: variablesFile)
        reader.addProjectFiles()
        reader.folder.startsAtOnce = true
        return reader.folder
    }

    /// Scripts come first, and then the files nearest to the folder.
    private func addProjectFiles() {
        let known = Set(attached.map(\.path))
        let paths = listing.filter { !known.contains($0) && Self.projectSuffixes.contains(where: $0.hasSuffix) }
            .map { (rank: ($0.hasSuffix(".sh") ? 0 : 1, $0.count { $0 == "/" }, $0), path: $0) }
            .sorted { $0.rank < $1.rank }.map(\.path)
        let added = paths.prefix(Self.maxProjectFiles).compactMap { path in
            read(path).content.map { HostFolder.File(path: path, text: String(decoding: $0.text, as: UTF8.self)) }
        }
        folder.files += added.filter { $0.text.utf8.count <= Self.maxFileBytes }
        let present = Set(folder.files.map(\.path))
        guard let missing = paths.first(where: { !present.contains($0) && !$0.hasSuffix(".json") }) else { return }
        folder.projects[0].warnings.append(
            "Only \(Self.maxProjectFiles) text files of at most \(Self.maxFileBytes >> 10) KiB in the folder are read, "
                + "so some are missing, such as `\(missing)`.")
    }
}
