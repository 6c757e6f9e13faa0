import ShardCluster
import ShellSyntax

extension Shell {
    /// Completes the program, option, host, container or file at the end of a command line.
    ///
    /// As for JavaScript, a completion replaces only the last name, so `--repl` gives `replSet`.
    func complete(commandLine line: String, servers: ServerRegistry) -> [String] {
        let command = line.split(omittingEmptySubsequences: false, whereSeparator: ";&|\n".contains).last ?? ""
        var words = command.split(separator: " ", omittingEmptySubsequences: false).map { String($0) }
        let last = words.removeLast()
        let kept = last.reversed().drop { $0.isLetter || $0.isNumber || $0 == "_" }.count
        return candidates(for: last, after: words.filter { !$0.isEmpty }, servers).filter { $0.hasPrefix(last) }
            .map { String($0.dropFirst(kept)) }
    }

    private func candidates(for last: String, after words: [String], _ servers: ServerRegistry) -> [String] {
        var program: HostProgram?
        var directory = state.client.terminal.directory
        for word in words where word.first != "-" {
            switch program {
            case nil: program = word == "sudo" ? nil : HostProgram(name: word)
            case .ssh, .dockerExec, .composeExec:
                directory = HostPath(program == .ssh ? HostPath.home : "/", on: servers.host(named: word) ?? word)
                program = nil
            case let outer?: program = HostProgram(rawValue: "\(outer.rawValue) \(word)") ?? outer
            }
        }
        let folder = String(last.reversed().drop { $0 != "/" }.reversed())
        let files = servers.entries(of: directory.resolving(folder + ".")).map { folder + $0 }
        guard let program else { return folder.isEmpty ? HostProgram.names : files }
        if last.first == "-" { return program.optionNames }
        if !program.subcommands.isEmpty { return words.last == "-f" ? files : program.subcommands }
        if program.isCompose { return docker.projects.flatMap(\.services).compactMap(\.service) }
        if program.declaration.operands.hasPrefix("CONTAINER") { return docker.containers.map(\.name) }
        if program == .ssh { return servers.hosts }
        return program == .mongosh || program == .scp ? servers.hosts + files : files
    }
}
