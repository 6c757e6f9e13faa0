import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax

extension Machine {
    private static let maxRandomBytes = 4_096

    mutating func write(_ text: String, to file: String, appends: Bool, _ context: HostContext) throws(Interruption) {
        guard file != "/dev/null" else { return }
        let path = context.directory.resolving(file)
        let start = appends ? context.servers.text(at: path) ?? "" : ""
        let isPlaceholder =
            state.client.docker.missingMounts.remove(path) != nil && context.servers.entries(of: path).isEmpty
        try changeHosts(context, orFail: "bash: \(file)") { (cluster) throws(CommandError) in
            if isPlaceholder, cluster.servers.exists(path) { try cluster.removeFiles(at: path) }
            try cluster.writeFile(start + text, at: path)
        }
    }

    mutating func printFiles(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        if context.isOutputRedirected, call.operands.count <= 1,
            let dump = call.operands.isEmpty
                ? context.binaryInput : context.servers.dump(at: context.directory.resolving(call.operands[0]))
        {
            return try print(dump)
        }
        if call.operands.isEmpty { try printFile(Self.input(of: call, context)) }
        for file in call.operands { try printFile(context.read(file, orFail: "cat: \(file)")) }
    }

    private static func input(of call: ProgramCall, _ context: HostContext) throws(Interruption) -> String {
        if let input = context.input { return input }
        throw .failure("\(call.program.rawValue) cannot read the keyboard here.", remedy: "Name a file, or add <<EOF.")
    }

    /// Returns whether a line matched.
    mutating func printMatches(_ call: ProgramCall, _ context: HostContext) throws(Interruption) -> Bool {
        let file = call.operands.dropFirst().first
        let text =
            if let file { try context.read(file, orFail: "grep: \(file)") } else { try Self.input(of: call, context) }
        let source = call.has("-E") ? call.operands[0] : Self.extendedPattern(call.operands[0])
        let pattern: QueryLanguage.Pattern
        do { pattern = try .init(source, options: call.has("-i") ? "i" : "") } catch {
            throw .failure("grep: \(error.message)")
        }
        let matches = Self.lines(of: text).filter { pattern.matches(String($0)) != call.has("-v") }
        try step(text.utf8.count)
        try countWork(at: context.span)
        if !call.has("-q") { try printFile(matches.map { $0 + "\n" }.joined()) }
        return !matches.isEmpty
    }

    private static func lines(of text: String) -> [Substring] {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        return lines.last == "" ? lines.dropLast() : lines
    }

    /// `-n +3` starts at the third line.
    mutating func printLastLines(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let number = call["--lines"] ?? "10"
        guard let count = Int(number).map({ Int(clamping: $0.magnitude) }) else {
            throw .failure("tail: invalid number of lines: '\(number)'")
        }
        let file = call.operands.first
        let text =
            if let file { try context.read(file, orFail: "tail: cannot open '\(file)' for reading") } else {
                try Self.input(of: call, context)
            }
        try step(text.utf8.count)
        let lines = Self.lines(of: text)
        let shown = number.first == "+" ? lines.dropFirst(max(0, count - 1)) : lines.suffix(count)
        try printFile(shown.map { $0 + "\n" }.joined())
        if call.has("--follow"), file != nil, file != "/dev/null" {
            try printNote("A real tail -f keeps printing new lines until Ctrl-C. Here, use sleep and run it again.")
        }
    }

    /// In grep's basic patterns, `\|` is an operator and `|` is text.
    private static func extendedPattern(_ basic: String) -> String {
        var pattern = ""
        var rest = basic[...]
        while let first = rest.popFirst() {
            let character = first == "\\" ? rest.popFirst() ?? first : first
            if (first == "\\") != "|(){}+?".contains(character) { pattern += "\\" }
            pattern.append(character)
        }
        return pattern
    }

    mutating func listFiles(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let name = call.operands.first ?? "."
        let path = context.directory.resolving(name)
        try context.requireExisting(path, orFail: "ls: cannot access '\(name)'")
        let servers = context.servers
        let names = servers.entries(of: path).filter { call.has("-a") || $0.first != "." }
        for (name, path) in servers.isDirectory(path) ? names.map({ ($0, path.appending($0)) }) : [(name, path)] {
            try step(ShellLimits.commandSteps)
            let mode = servers.isDirectory(path) ? "drwxr-xr-x" : servers.isPrivate(path) ? "-rw-------" : "-rw-r--r--"
            let owner = context.sandbox.cluster.belongsToRoot(path) ? "root" : "mongodb"
            let showsOwner = context.sandbox.cluster.topology.hasFileOwners && servers.isDirectory(path)
            let details = showsOwner ? "\(mode) \(owner)" : mode
            try print(call.has("-l") ? "\(details) \(name)" : name)
        }
    }

    mutating func makeDirectories(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        for name in call.operands {
            try changeHosts(context, orFail: "mkdir: cannot create directory '\(name)'") {
                (cluster) throws(CommandError) in
                let path = context.directory.resolving(name)
                let isNew = !cluster.servers.exists(path)
                try cluster.makeDirectory(path, withParents: call.has("-p"))
                if isNew { cluster.setOwner(of: path, isRoot: true) }
            }
        }
    }

    /// A file is private or not, and every script is executable.
    mutating func changeModes(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let copiedMode = try referenceFile(of: call, in: context).map { context.servers.isPrivate($0) ? "700" : "755" }
        let mode = copiedMode ?? call.operands[0]
        let bits = mode.utf8.count <= 4 ? UInt16(mode, radix: 8) : nil
        guard bits != nil || ["+x", "u+x", "a+x"].contains(mode) else {
            throw .failure("chmod: invalid mode: '\(mode)'.", remedy: "Simulated hosts take an octal mode, or +x.")
        }
        for name in call.operands.dropFirst(copiedMode == nil ? 1 : 0) {
            let path = context.directory.resolving(name)
            try context.requireExisting(path, orFail: "chmod: cannot access '\(name)'")
            guard let bits else { continue }
            try changeHosts(context, orFail: "chmod: \(name)") { (cluster) throws(CommandError) in
                try cluster.setPrivate(bits & 0o77 == 0, at: path)
            }
        }
    }

    mutating func changeOwners(_ call: ProgramCall, in context: HostContext) throws(Interruption) {
        guard context.sandbox.cluster.topology.hasFileOwners else { return }
        let reference = try referenceFile(of: call, in: context)
        let user = String(call.operands[0].prefix { $0 != ":" && $0 != "." })
        guard reference != nil || user == "root" || Cluster.serviceUsers.contains(user) else {
            throw .failure("chown: invalid user: '\(call.operands[0])'.", remedy: "The service runs as mongodb.")
        }
        let isRoot = reference.map(context.sandbox.cluster.belongsToRoot) ?? (user == "root")
        for name in call.operands.dropFirst(reference == nil ? 1 : 0) {
            let path = context.directory.resolving(name)
            try context.requireExisting(path, orFail: "chown: cannot access '\(name)'")
            try changeHosts(context, orFail: "chown: \(name)") {
                $0.setOwner(of: path, isRoot: isRoot, isRecursive: call.has("-R"))
            }
        }
    }

    private func referenceFile(of call: ProgramCall, in context: HostContext) throws(Interruption) -> HostPath? {
        guard let name = call["--reference"] else { return nil }
        let path = context.directory.resolving(name)
        try context.requireExisting(path, orFail: "\(call.program.rawValue): failed to get attributes of '\(name)'")
        return path
    }

    mutating func copyFiles(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let program = call.program.rawValue
        var paths: [HostPath] = []
        for name in call.operands {
            if call.program == .scp, let colon = name.firstIndex(of: ":") {
                paths.append(
                    try home(on: String(name[..<colon]), context).resolving(String(name[colon...].dropFirst())))
            } else {
                paths.append(context.directory.resolving(name))
            }
        }
        let target = paths.removeLast()
        let targetName = call.operands[paths.count]
        if paths.count > 1 || targetName.hasSuffix("/"), !context.servers.isDirectory(target) {
            throw .failure("\(program): \(targetName): Not a directory")
        }
        for (name, path) in zip(call.operands, paths) {
            try context.requireExisting(path, orFail: "\(program): cannot stat '\(name)'")
            guard call.has("-r") || !context.servers.isDirectory(path) else {
                throw .failure("\(program): -r not specified; omitting directory '\(name)'")
            }
            try changeHosts(context, orFail: "\(program): \(targetName)") { (cluster) throws(CommandError) in
                try cluster.copyFiles(from: path, to: target)
            }
        }
    }

    mutating func moveFiles(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let names = call.operands.dropLast()
        let targetName = call.operands[names.count]
        let target = context.directory.resolving(targetName)
        for name in names {
            let isContents = name.hasSuffix("*")
            let path = context.directory.resolving(isContents ? name.dropLast() + "." : name)
            guard isContents ? !context.servers.entries(of: path).isEmpty : context.servers.exists(path) else {
                throw .failure("mv: cannot stat '\(name)': No such file or directory")
            }
            let entersTarget = context.servers.isDirectory(target) && !call.has("-T")
            let namesDirectory = targetName.hasSuffix("/") && !context.servers.isDirectory(path)
            guard entersTarget || !(names.count > 1 || isContents || namesDirectory) else {
                throw .failure("mv: target '\(targetName)': Not a directory")
            }
            let destination = entersTarget && !isContents ? target.appending(path.name) : target
            try changeHosts(context, orFail: "mv: cannot move '\(name)' to '\(targetName)'") {
                (cluster) throws(CommandError) in
                try cluster.moveFiles(from: path, to: destination, keepsDirectory: isContents)
            }
        }
    }

    mutating func removeFiles(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        for name in call.operands {
            let isContents = name.hasSuffix("*")
            let path = context.directory.resolving(isContents ? name.dropLast() + "." : name)
            let prefix = "rm: cannot remove '\(name)'"
            if call.has("-f"), !context.servers.exists(path) { continue }
            let paths = isContents ? context.servers.entries(of: path).map(path.appending) : [path]
            if !call.has("-r"), paths.contains(where: context.servers.isDirectory) {
                throw .failure("\(prefix): Is a directory")
            }
            try changeHosts(context, orFail: prefix) { (cluster) throws(CommandError) in
                try cluster.removeFiles(at: path, keepsDirectory: isContents)
            }
        }
    }

    mutating func changeDirectory(_ call: ProgramCall, _ context: inout HostContext) throws(Interruption) {
        let name = call.operands.first ?? HostPath.home
        let path = context.directory.resolving(name)
        try context.requireExisting(path, orFail: "bash: cd: \(name)")
        guard context.servers.isDirectory(path) else { throw .failure("bash: cd: \(name): Not a directory") }
        if context.depth == 0, state.client.terminal.directory == context.directory {
            state.client.terminal.directory = path
        }
        context.directory = path
    }

    mutating func printRandomBytes(_ call: ProgramCall) throws(Interruption) {
        guard call.has("-base64"), let count = Int(call.operands[0]), (1...Self.maxRandomBytes).contains(count) else {
            throw .failure("openssl rand takes -base64 and a number from 1 to \(Self.maxRandomBytes).")
        }
        let bytesPerLine = 48
        for start in stride(from: 0, to: count, by: bytesPerLine) {
            let bytes = (start..<min(count, start + bytesPerLine)).map { _ in UInt8(truncatingIfNeeded: randomWord()) }
            try print(Base64.text(bytes))
        }
    }
}
