import BSON
import DataFiles
import LabFormat
import ShellSyntax

/// The files and hosts that a tutorial needs to start its own cluster.
struct TutorialCluster {
    /// Those beside the tutorial, and those that it shows in fences.
    private(set) var files: LabFiles
    private(set) var findings: [TutorialReport.Finding] = []
    private(set) var listing: [String]
    /// The folder of the tutorial's files within the lab's: empty, or with a trailing slash.
    let folder: String
    /// Whether it uses a replica set, and no sharding.
    let isAboutReplication: Bool
    private var composeFiles: [String] = []
    private var servicesByFile: [String: [String]] = [:]
    private var readers: [HostFolderReader] = []
    private var otherFiles: [String] = []
    private var hosts: [String] = ["localhost"]
    /// The names by which containers are reached.
    private var containers: Set<String> = []
    private var directory: String
    /// The ports to which its clients connect.
    private var clientPorts: Set<Int> = []
    /// The commands and scripts that the sandbox can run in a container.
    private var runnableTexts: [String] = []
    /// The names in each copy of a file such as `.env`, by its path.
    private var copiedVariables: [String: Set<String>] = [:]
    private var omittedVariables: Set<String> = []
    /// The commands and files, which name the members.
    private var texts: [String] = []
    private var startsServers: Bool = false
    /// The line of the first command that starts a server.
    private var line: Int = 1

    private static let defaultPort: Int = 27017

    init(_ tutorial: Tutorial, beside: LabFiles, folder: String) {
        let fenced = Self.fencedFiles(in: tutorial).filter { beside.text($0.key) == nil }
        let commands = tutorial.blocks.flatMap(\.commands)
        let calls = commands.filter { !$0.isCommandLine }.map(\.code)
        self.folder = folder
        directory = folder
        isAboutReplication = calls.contains { $0.hasPrefix("rs.") } && !calls.contains { $0.hasPrefix("sh.") }
        listing = (beside.listing() + fenced.keys).map { folder + $0 }.sorted()
        files = LabFiles(paths: listing) { full in
            // Images keep their paths.
            let path = String(full.trimmingPrefix(folder))
            return fenced[path].map { Array($0.utf8) }
                ?? (try? beside.read(path, maxBytes: AttachedFile.maxBytes).get())
        }
        var isInContainer = false
        for command in commands {
            texts.append(command.code)
            let entersContainer = command.isCommandLine && command.code.contains(/\bdocker\b.*\bexec\b/)
            if entersContainer || isInContainer, !command.isCommandLine || Self.isSupported(command.code) {
                runnableTexts.append(command.code)
            }
            // Without a script, `exec` opens a shell for the commands below it.
            if entersContainer { isInContainer = !command.code.contains(/--eval| -c |</) }
            if command.code.trimmed.wholeMatch(of: /(exit|quit)(\(\))?/) != nil { isInContainer = false }
            if command.isCommandLine { inspect(command.code, line: command.line) }
        }
        removePrivateVariables()
        keepProjectNames()
    }

    private static func isSupported(_ line: String) -> Bool {
        guard let script = try? HostScript.parse(line) else { return false }
        return script.commands.allSatisfy { $0.loop != nil || (try? ProgramCall($0.words)) != nil }
    }

    private mutating func replaceFiles(_ replacements: [String: String?]) {
        let others = files
        files = LabFiles(paths: listing) { path in
            if let replacement = replacements[path] { return replacement.map { Array($0.utf8) } }
            return try? others.read(path, maxBytes: AttachedFile.maxBytes).get()
        }
    }

    /// A container such as `shop-db-1` is named after the author's folder or `COMPOSE_PROJECT_NAME`.
    private mutating func keepProjectNames() {
        let words = Set(texts.flatMap { $0.split { !$0.isLetter && !$0.isNumber && !"-_".contains($0) } }).sorted()
        for (path, services) in servicesByFile {
            let names = services.lazy.compactMap { service -> String? in
                let suffix = "-\(service)-1"
                return words.first { $0.hasSuffix(suffix) }.map { String($0.dropLast(suffix.count)) }
            }
            guard let name = names.first, let text = files.text(path), !text.contains(/(?m)^name:|^\{\s*"name"/) else {
                continue
            }
            containers.formUnion(services.map { "\(name)-\($0)-1" })
            let named =
                text.first == "{" ? "{\"name\": \(name.quoted), " + text.dropFirst() : text + "\nname: \(name.quoted)\n"
            replaceFiles([path: named])
        }
    }

    /// The member of a ready-made replica set that stands for a port. The lowest port is the primary's.
    func readyMadeMember(onPort text: String?) -> String? {
        guard isAboutReplication, clientPorts.count > 1,
            let rank = clientPorts.sorted().prefix(3).firstIndex(of: text.flatMap { Int($0) } ?? Self.defaultPort)
        else { return nil }
        return "shard-01-" + ["a", "b", "c"][rank]
    }

    /// Without hosts, there is no container whose first start would run these.
    var initScriptsFinding: TutorialReport.Finding? {
        guard texts.contains(where: { $0.contains(Self.initDirectory) }) else { return nil }
        return .init(
            kind: .cluster, line: line, problem: "the scripts in \(Self.initDirectory) do not run.",
            remedy: "Add `load(\"FILE\")` for each, and convert again.")
    }

    private static let initDirectory: String = "docker-entrypoint-initdb.d"

    /// Replaces each file of variables with one that has only those that the simulated services read, and can be packed.
    private mutating func removePrivateVariables() {
        let commands = runnableTexts
        let needed = Set(readers.flatMap { $0.neededVariables(by: commands) }).sorted { $0.line < $1.line }
        let listed = listing.filter(SharedVariables.isFile)
        var replacements: [String: String?] = Dictionary(listed.map { ($0, "") }) { first, _ in first }
        for (path, text) in readers.flatMap(\.variableFiles) {
            let entries = needed.filter { $0.path == path }
            let copy = SharedVariables.packablePath(path)
            omittedVariables.formUnion(VariableEntry.names(in: text).subtracting(entries.map(\.name)))
            if copy != path { replacements.updateValue(nil, forKey: path) }
            guard !entries.isEmpty || readers.contains(where: { $0.isPassedToContainer(path) }) else { continue }
            replacements[copy] = entries.map { $0.source + "\n" }.joined()
            copiedVariables[copy] = Set(entries.map(\.name))
        }
        otherFiles.removeAll { replacements.keys.contains($0) }
        replaceFiles(replacements)
    }

    /// Names the variables that a lab with these files has, and those that it lacks.
    func variableLines(for attached: [AttachedFile]) -> [String] {
        guard attached.contains(where: { composeFiles.contains($0.path) }) else { return [] }
        let lists =
            attached.map { ("Variables copied into \($0.path)", copiedVariables[$0.path] ?? []) }
            + [("Variables not copied, because no simulated service reads them", omittedVariables)]
        return lists.filter { !$1.isEmpty }.map { "\($0): \($1.sorted().joined(separator: ", "))" }
    }

    var usesCluster: Bool {
        texts.contains { text in
            ["replSet", "configdb"].contains(where: text.contains) || ["rs.", "sh."].contains(where: text.hasPrefix)
        }
    }

    /// The value of the front matter's `sandbox`; nil unless the tutorial starts a replica set.
    var sandbox: String? {
        guard startsServers, texts.contains(where: { $0.contains("replSet") }) else { return nil }
        // Any other member is on the author's machine, often under its LAN address.
        let members = texts.filter {
            ["rs.", "sh.add", "members", "configdb", "mongodb://"].contains(where: $0.contains)
        }
        .flatMap { $0.matches(of: /["'\/,]([A-Za-z][\w.-]*|\d+\.\d+\.\d+\.\d+):\d{4,5}\b/).map { $0.1.lowercased() } }
        let aliases = Set(members).subtracting(containers.map { $0.lowercased() } + hosts + ["127.0.0.1", "0.0.0.0"])
        let lists = [
            ("hosts", hosts), ("compose", composeFiles), ("files", otherFiles), ("localhost", aliases.sorted()),
        ]
        return lists.filter { !$1.isEmpty }.map { "\n  \($0): [\($1.map(\.quoted).joined(separator: ", "))]" }.joined()
            + "\n  settle: 15s"
    }

    /// Whether a fence shows a file that a command uses.
    func provides(_ text: String) -> Bool { texts.contains { $0.trimmed == text.trimmed } }

    var fallbackFinding: TutorialReport.Finding {
        .init(
            kind: .cluster, line: line,
            problem: "the tutorial's cluster cannot be built, so the lab has a ready-made one.",
            remedy:
                "Make its code blocks start the servers, connect with mongosh and run rs.initiate, and convert again.")
    }

    /// The file at a path, or else the only one with its name, because tutorials name paths of their author's machine.
    func find(_ path: String) -> String? {
        if let exact = [path, folder + path].compactMap(LabFiles.normalized).first(where: listing.contains) {
            return exact
        }
        let name = path.split { "/\\".contains($0) }.last
        let namesakes = listing.filter { $0.split(separator: "/").last == name }
        return namesakes.count == 1 ? namesakes[0] : nil
    }

    private mutating func inspect(_ script: String, line: Int) {
        // One unsupported line must not hide the others.
        let commands =
            (try? HostScript.parse(script))?.commands
            ?? script.split(separator: "\n").flatMap { (try? HostScript.parse(String($0)))?.commands ?? [] }
        for command in commands {
            if let call = try? ProgramCall(command.words), call.program == .ssh,
                let host = call.operands.first?.split(separator: "@").last.map(String.init), !hosts.contains(host)
            {
                hosts.append(host)
            }
        }
        for command in commands.flatMap(\.unwrapped) {
            let call = try? ProgramCall(command.words)
            if [.mongod, .dockerRun, .composeUp].contains(call?.program), !startsServers {
                startsServers = true
                self.line = line
            }
            switch call?.program {
            case .cd:
                let target = LabFiles.normalized(directory + (call?.operands.first ?? "")).map { $0 + "/" } ?? "/"
                directory = listing.contains { $0.hasPrefix(target) } ? target : folder
            case .composeUp: addCompose(call?["--file"], line: line)
            case .dockerRun:
                containers.formUnion([call?["--name"], call?["--hostname"]].compactMap(\.self))
                addInitDirectories(call?.values(of: "--volume") ?? [])
            case .mongosh:
                let port = command.words.joined(separator: " ").firstMatch(of: /(?:--port[ =]|:)(\d{4,5})\b/)?.1
                clientPorts.insert(port.flatMap { Int($0) } ?? Self.defaultPort)
            default: break
            }
            var paths = command.words.flatMap { $0.split { "=:".contains($0) } }.map { String($0) }
            if case .file(let path) = command.input { paths.append(path) }
            for path in paths.compactMap({ LabFiles.normalized(directory + $0) })
            where call != nil && listing.contains(path) && !(composeFiles + otherFiles).contains(path) {
                guard let text = files.text(path) else { continue }
                otherFiles.append(path)
                texts.append(text)
                if SharedVariables.canBeUsed(byFile: path) { runnableTexts.append(text) }
                if path.hasSuffix(".sh") { inspect(text, line: line) }
            }
        }
    }

    private mutating func addInitDirectories(_ volumes: [String]) {
        for mount in volumes.compactMap({ ContainerDefinition.Mount($0) })
        where mount.target.contains(Self.initDirectory) {
            guard case .path(let source) = mount.source, let path = LabFiles.normalized(directory + source),
                listing.contains(where: { $0.hasPrefix(path + "/") }), !otherFiles.contains(path)
            else { continue }
            otherFiles.append(path)
        }
    }

    private mutating func addCompose(_ named: String?, line: Int) {
        let names = named.map { [$0] } ?? ComposeProject.defaultFileNames
        let path = names.compactMap { find(directory + $0) }.first ?? names[0]
        guard !composeFiles.contains(path) else { return }
        let reader = HostFolderReader(name: "", files: files)
        do {
            try reader.addCompose(path)
        } catch {
            let remedy = listing.contains(path) ? error.remedy : "Put the Compose file beside the tutorial"
            findings.append(
                .init(kind: .cluster, line: line, problem: error.message + ".", remedy: remedy + ", and convert again.")
            )
            return
        }
        composeFiles.append(path)
        readers.append(reader)
        texts += reader.folder.files.map(\.text)
        for project in reader.folder.projects {
            servicesByFile[path] = project.services.compactMap(\.service)
            containers.formUnion(
                project.services.flatMap { [$0.name, $0.service ?? ""] + $0.aliases } + project.omittedServices)
            findings += project.warnings.map {
                .init(
                    line: line, problem: "\(path): \($0)", remedy: "If the lesson needs it, replace it with commands.")
            }
        }
    }

    /// The Compose files, configurations and scripts in fences, under the last file name that comes before each.
    private static func fencedFiles(in tutorial: Tutorial) -> [String: String] {
        var (files, above) = ([String: String](), "")
        for piece in tutorial.pieces {
            switch piece {
            case .prose(let text), .heading(_, let text): above += text + "\n"
            case .code(let code):
                defer { above = code.commands.last?.code ?? "" }
                let isCompose = code.isCompose
                guard isCompose || code.isScript || code.commands.isEmpty && code.text.contains("port") else { break }
                let names = (above.suffix(400) + " " + code.text.prefix { $0 != "\n" }).matches(
                    of: /[\w.\/-]+\.(?:ya?ml|conf|cfg|sh)\b/)
                let name =
                    names.last.map { String($0.output) } ?? (isCompose ? ComposeProject.defaultFileNames[0] : "/")
                if let path = LabFiles.normalized(name), files[path] == nil { files[path] = code.text }
            case .fold, .foldEnd: break
            }
        }
        return files
    }
}

extension LabFiles {
    /// Nil unless the file is small enough for a script.
    func text(_ path: String) -> String? {
        (try? read(path, maxBytes: Parser.sizeLimit).get()).map {
            String(decoding: $0, as: UTF8.self).replacing("\r\n", with: "\n")
        }
    }
}

extension HostCommand {
    /// The commands behind `sudo`, `ssh`, `docker exec` and `bash -c`.
    var unwrapped: [HostCommand] {
        (0..<HostScript.maxDepth).reduce([self]) { commands, _ in
            commands.prefix(HostScript.maxCommands).flatMap { outer -> [HostCommand] in
                guard var inner = try? ProgramCall(outer.words).innerScript()?.commands, !inner.isEmpty else {
                    return [outer]
                }
                inner[0].link = outer.link
                inner[0].input = inner[0].input ?? outer.input
                return inner
            }
        }
    }
}

extension String {
    /// As a string of YAML or JavaScript.
    var quoted: String { ExtendedJSON.relaxed(.string(self)) }
}
