import DataFiles
import ShellSyntax

/// Reads the services of a Compose file that run MongoDB's image, and lists what it leaves out.
struct ComposeReader {
    /// Finds a file of variables in the folder. A lab's may be under another path.
    typealias FileFinder = (String) -> HostFolder.File?

    static let maxServices: Int = 64
    private static let nameVariable: String = "COMPOSE_PROJECT_NAME"

    /// These have no effect on what MongoDB does in a sandbox.
    private static let ignoredKeys: Set<String> = [
        "cap_add", "cpus", "expose", "init", "labels", "logging", "mem_limit", "platform", "privileged",
        "pull_policy", "stdin_open", "stop_grace_period", "tty", "ulimits", "user",
    ]

    private var project: ComposeProject
    private var variables: ComposeVariables
    private let root: YAMLValue
    private let dialect: YAMLFile.Dialect
    /// The file's directory: empty, or with a trailing slash.
    private let directory: String
    private let file: FileFinder

    /// - Parameters:
    ///   - folderName: The name of the folder that `path` is relative to.
    ///   - variablesFile: Replaces the `.env` beside the file.
    static func read(
        _ text: String, as dialect: YAMLFile.Dialect, path: String, folderName: String, variablesFile: String?,
        file: @escaping FileFinder
    ) throws(DataProblem) -> (ComposeProject, ComposeVariables) {
        guard let root = try YAMLFile.parse(text, as: dialect), let services = root["services"], services.isMapping
        else {
            throw DataProblem("The file has no `services`", "Put the services below a line `services:`")
        }
        guard services.entries.count <= maxServices else {
            throw DataProblem(
                line: services.offset,
                "The file has \(services.entries.count) services, and the limit is \(maxServices)",
                "Remove some")
        }
        let parents = path.split(separator: "/").dropLast()
        let directory = parents.map { $0 + "/" }.joined()
        let variablesFile = variablesFile ?? directory + ComposeVariables.defaultFile
        var variables = ComposeVariables()
        if let found = file(variablesFile) {
            let values = try variables.values(of: VariableEntry.all(in: found.text, path: found.path))
            variables.values.merge(values) { own, _ in own }
        }
        let name = try name(of: root, folder: parents.last.map { String($0) } ?? folderName, variables: &variables)
        var reader = ComposeReader(
            project: ComposeProject(path: path, name: name, variablesFile: variablesFile),
            variables: variables, root: root, dialect: dialect,
            directory: directory, file: file)
        for entry in root.entries where !["version", "name", "services", "volumes", "networks"].contains(entry.key) {
            if !entry.key.hasPrefix("x-") { reader.project.warnings.append("The key `\(entry.key)` is left out.") }
        }
        if variables.values["COMPOSE_FILE"] != nil {
            reader.project.warnings.append("COMPOSE_FILE is left out, so no other Compose file is read.")
        }
        for service in services.entries { try reader.add(service, dependents: []) }
        reader.project.warnings += reader.variables.unset.sorted().map {
            "The variable \($0) is not set, so it is empty."
        }
        return (reader.project, reader.variables)
    }

    /// `COMPOSE_PROJECT_NAME` has priority over the key `name`, and that over the folder's name.
    private static func name(of root: YAMLValue, folder: String, variables: inout ComposeVariables) throws(DataProblem)
        -> String
    {
        func normalized(_ name: String) -> String {
            name.lowercased().drop(while: "-_.".contains).filter {
                $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0))
            }
        }
        if let name = variables.value(of: nameVariable), !name.isEmpty {
            guard name == normalized(name) else {
                throw DataProblem("Invalid \(nameVariable)", "Use only lower-case letters, digits, `-` and `_`")
            }
            return name
        }
        var name = folder
        if let own = root["name"] { name = try variables.substituted(own.text ?? name, line: own.offset) }
        name = normalized(name)
        if name.isEmpty { name = "lab" }
        variables.values[nameVariable] = ComposeVariables.Value(text: name)
        return name
    }

    /// Adds a service after those that it depends on.
    private mutating func add(_ entry: YAMLEntry, dependents: [String]) throws(DataProblem) {
        let (name, keys) = (entry.key, entry.value)
        if project.omittedServices.contains(name) || project.services.contains(where: { $0.service == name }) { return }
        guard !dependents.contains(name) else {
            let cycle = (dependents + [name]).joined(separator: " -> ")
            throw DataProblem(line: entry.keyOffset, "Dependency cycle detected: \(cycle)", "Correct `depends_on`")
        }
        let dependencies = try pairs(keys["depends_on"]).map(\.name)
        for other in dependencies {
            guard let service = root["services"]?.entries.first(where: { $0.key == other }) else {
                throw DataProblem(
                    line: entry.keyOffset, "Service `\(name)` depends on undefined service `\(other)`",
                    "Correct `depends_on`")
            }
            try add(service, dependents: dependents + [name])
        }
        let image = try text(keys["image"])
        let unsupported = ["build", "extends", "profiles"].first { keys[$0] != nil }
        guard image != nil || unsupported != nil else {
            throw DataProblem(
                line: entry.keyOffset, "Service `\(name)` has neither an image nor a build context",
                "Add `image: mongo:8.0`")
        }
        guard let image, unsupported == nil, ContainerDefinition.isMongoDB(image: image) else {
            let reason = unsupported.map { "`\($0)` is not supported" } ?? "only the image `mongo` is simulated"
            project.omittedServices.append(name)
            project.warnings.append("Service `\(name)` is left out, because \(reason).")
            return
        }
        var container = ContainerDefinition(name: "\(project.name)-\(name)-1", image: image)
        container.service = name
        container.dependencies = dependencies.filter { !project.omittedServices.contains($0) }
        for key in keys.entries where !key.value.isNull { try read(key, into: &container) }
        if let files = keys["env_file"] { try addVariables(of: files, to: &container) }
        guard !project.services.contains(where: { $0.name == container.name }) else {
            throw DataProblem(
                line: entry.keyOffset, "The container name `\(container.name)` is already in use", "Choose another one")
        }
        project.services.append(container)
    }

    private mutating func read(_ entry: YAMLEntry, into container: inout ContainerDefinition) throws(DataProblem) {
        let (value, service) = (entry.value, container.service ?? "")
        func omit(_ part: String) { project.warnings.append("Service `\(service)`: \(part) is left out.") }
        switch entry.key {
        case "image": break
        case "depends_on":
            container.healthyDependencies = value.entries.filter { $0.value["condition"]?.text == "service_healthy" }
                .map(\.key)
        case "restart": container.restarts = !["no", "false"].contains(value.text)
        case "container_name": container.name = try text(value) ?? ""
        case "hostname":
            container.hostname = try text(value)
            container.aliases.insert(container.hostname ?? "", at: 0)
        case "command": container.command = try words(value)
        case "entrypoint": container.entrypoint = try words(value)
        case "environment":
            // This refuses a mapping as a value, which `pairs` allows for `depends_on`.
            for variable in value.entries where dialect == .goYAML && variable.value.isMapping {
                _ = try text(variable.value)
            }
            for pair in try pairs(value) {
                container.environment[pair.name] = pair.value
                container.ownVariables.insert(pair.name)
                if !value.isMapping, pair.name.hasSuffix(" ") {
                    project.warnings.append(
                        "Service `\(service)`: Docker Compose refuses the space in `\(pair.name)=`.")
                }
            }
            for variable in value.entries where Self.isConverted(variable.value) {
                project.warnings.append(
                    "Service `\(service)`: Docker Compose changes the value of `\(variable.key)` unless it has quotes.")
            }
        // It is read last, because it depends on `environment`.
        case "env_file": break
        case "deploy": if value["replicas"]?.text ?? "1" != "1" { omit("`deploy.replicas`") }
        case "links":
            for link in try texts(value) where Set(link.split(separator: ":")).count > 1 {
                omit("the alias in `\(link)`")
            }
        case "networks":
            for network in value.entries.map(\.value) {
                container.aliases += try texts(network["aliases"]) + [text(network["ipv4_address"])].compactMap(\.self)
            }
        case "ports":
            for item in try list(value) {
                let text = try shortForm(item, from: "published")
                if let port = ContainerDefinition.Port(text) {
                    container.ports.append(port)
                } else {
                    omit("the port `\(text)`, which is not of the form 27018:27017,")
                }
            }
        case "volumes": for item in try list(value) { container.mounts += try mount(item).map { [$0] } ?? [] }
        case "healthcheck":
            guard let test = value["test"], value["disable"]?.text != "true" else { break }
            let parts = try test.items == nil ? ["CMD-SHELL", text(test) ?? ""] : texts(test)
            container.healthCheck = (parts.first == "CMD-SHELL" ? ["sh", "-c"] : []) + parts.dropFirst()
        default: if !Self.ignoredKeys.contains(entry.key), !entry.key.hasPrefix("x-") { omit("`\(entry.key)`") }
        }
    }

    /// Whether Compose reads a value as a number, a date or a boolean, and then spells it differently: 0123 becomes 83.
    private static func isConverted(_ value: YAMLValue) -> Bool {
        guard case .scalar(let text, isPlain: true) = value.content, text.utf8.count < 100 else { return false }
        if ["True", "TRUE", "False", "FALSE"].contains(text) { return true }
        if text.wholeMatch(of: /[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([Tt ][0-9:.]+(Z|[-+][0-9:]+)?)?/) != nil { return true }
        let number =
            /[-+]?(0[xX][0-9a-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|([0-9][0-9_]*\.?|\.[0-9])[0-9_]*([eE][-+]?[0-9]+)?)/
        let unchanged = /-?(0|[1-9][0-9]{0,17}|(0\.0{0,3}|[1-9][0-9]{0,5}\.0{0,8})([1-9][0-9]{0,5})?[1-9])/
        return text.wholeMatch(of: number) != nil && text.wholeMatch(of: unchanged) == nil
    }

    /// Adds the variables of `env_file`, except for those that `environment` names.
    private mutating func addVariables(of files: YAMLValue, to container: inout ContainerDefinition) throws(DataProblem)
    {
        var entries: [VariableEntry] = []
        for item in files.items ?? [files] {
            let path = try text(item["path"] ?? item) ?? ""
            if let found = file(directory + path) {
                try variables.count(found.text, line: item.offset)
                entries += try VariableEntry.all(in: found.text, path: found.path, isRaw: item["format"]?.text == "raw")
                variables.passedFiles.insert(found.path)
            } else if item["required"]?.text != "false" {
                project.warnings.append("Service `\(container.service ?? "")`: the missing file `\(path)` is left out.")
            }
        }
        for (name, value) in try variables.values(of: entries, own: container.environment)
        where !container.ownVariables.contains(name) {
            container.environment[name] = value.text
            if let entry = value.entry { variables.passed.insert(entry) }
        }
    }

    /// Nil for an anonymous volume, which is no different from the container's own files here.
    private mutating func mount(_ item: YAMLValue) throws(DataProblem) -> ContainerDefinition.Mount? {
        let form = try shortForm(item, from: "source")
        guard let mount = ContainerDefinition.Mount(form) else {
            if form.contains(":") {
                project.warnings.append("The mount `\(form)` is left out. Its form must be SOURCE:/PATH.")
            }
            return nil
        }
        switch mount.source {
        case .volume(let name) where item["type"]?.text != "bind":
            guard let volume = root["volumes"]?.entries.first(where: { $0.key == name }) else {
                throw DataProblem(
                    line: item.offset, "The volume `\(name)` is not defined",
                    "Add it to the top-level `volumes`, or write ./\(name) for a path")
            }
            let fullName = try text(volume.value["name"]) ?? "\(project.name)_\(name)"
            return ContainerDefinition.Mount(source: .volume(fullName), target: mount.target)
        case .volume(let path), .path(let path):
            let full = path.first == "/" || path.first == "~" ? path : directory + path
            return ContainerDefinition.Mount(source: .path(LabFiles.normalized(full) ?? full), target: mount.target)
        }
    }

    private mutating func shortForm(_ item: YAMLValue, from key: String) throws(DataProblem) -> String {
        guard item.isMapping else { return try text(item) ?? "" }
        return try [text(item[key]), text(item["target"])].compactMap(\.self).joined(separator: ":")
    }

    private mutating func words(_ value: YAMLValue) throws(DataProblem) -> [String] {
        guard value.items == nil else { return try texts(value) }
        let line = try text(value) ?? ""
        do { return try HostScript.words(of: line) } catch {
            throw DataProblem(line: value.offset, "The command has an unclosed quote", "Add the closing quote")
        }
    }

    /// Reads a mapping, or a list of `name=value`.
    private mutating func pairs(_ value: YAMLValue?) throws(DataProblem) -> [(name: String, value: String?)] {
        guard let value, value.isMapping else {
            return try texts(value).map { text in
                let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map {
                    String($0)
                }
                return (parts[0], parts.count > 1 ? parts[1] : variables.value(of: text))
            }
        }
        return try value.entries.map { entry throws(DataProblem) in
            (
                entry.key,
                entry.value.isMapping || entry.value.isNull ? variables.value(of: entry.key) : try text(entry.value)
            )
        }
    }

    private func list(_ value: YAMLValue) throws(DataProblem) -> [YAMLValue] {
        guard let items = value.items else {
            throw DataProblem(
                line: value.offset, "Expected a list, not \(value.kindName)", "Start each entry with `- `")
        }
        return items
    }

    private mutating func texts(_ value: YAMLValue?) throws(DataProblem) -> [String] {
        guard let value else { return [] }
        return try list(value).map { item throws(DataProblem) in try text(item) ?? "" }
    }

    private mutating func text(_ value: YAMLValue?) throws(DataProblem) -> String? {
        guard let value else { return nil }
        guard let text = value.text else {
            throw DataProblem(line: value.offset, "Expected a string, not \(value.kindName)", "Put the value in quotes")
        }
        return try variables.substituted(text, line: value.offset)
    }
}
