import DataFiles
import ShellSyntax

extension Lab {
    /// Reads the files that the sandbox's `compose` and `files` name.
    mutating func attachHostFiles(from files: LabFiles, findings: Findings, read: @escaping (String) -> AttachedFile) {
        let name = id.split(separator: "/").dropLast().joined()
        let reader = HostFolderReader(name: name, files: files, read: read)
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
                let position = parameter.places[path] ?? parameter.position
                let known = reader.folder.projects.count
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
        if !reader.variableFiles.isEmpty {
            // The text may tell learners to use a variable, but only commands show that a service reads it.
            let text = [String(decoding: findings.source.bytes, as: UTF8.self)]
            let needed = reader.neededVariables(by: setup.map(\.fragment.filled) + steps.flatMap(\.code))
            reader.removePrivateVariables(except: Set(needed.map(\.name)), commands: text)
            reportVariables(in: reader.variableFiles, except: needed, to: findings)
        }
        hostFolder = reader.folder
        hostFiles = reader.attached.sorted { $0.path < $1.path }
    }

    private func reportVariables(in files: [String: String], except needed: Set<VariableEntry>, to findings: Findings) {
        guard let parameter = sandbox.first(where: { $0.key == "compose" || $0.key == "files" }) else { return }
        for (path, text) in files.sorted(by: { $0.key < $1.key }) {
            let names = VariableEntry.names(in: text).subtracting(needed.filter { $0.path == path }.map(\.name))
            guard !names.isEmpty else { continue }
            findings.report(
                .unusedVariable, at: parameter.position,
                "`\(path)` has variables that no simulated service reads: \(names.sorted().joined(separator: ", "))",
                "Remove them, because anyone who has the lab or its pack can read that file")
        }
    }
}
