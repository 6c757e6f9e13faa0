package import LabSandbox
import QueryLanguage
import ShardCluster
package import ShellSyntax
import Wording

extension Shell {
    package func takesCommandLines(on sandbox: Sandbox) -> Bool {
        allowsCommandLines && !sandbox.configuration.hosts.isEmpty
    }

    package func isCommandLine(_ input: String) -> Bool { HostScript.starts(input) { variableNames.contains($0) } }

    package func parse(_ source: String, for sandbox: Sandbox) -> Result<Program, ShellError> {
        guard takesCommandLines(on: sandbox) else {
            return Parser.parse(source).mapError { refusingCommandLine(source, after: ShellError($0)) }
        }
        let parsed = Parser.parseWithCommandLines(source, builtIns: Tables.globalNames) { variableNames.contains($0) }
        return parsed.mapError { diagnostic in
            var error = ShellError(diagnostic)
            if state.client.terminal.beforeMongosh != nil, isCommandLine(source) {
                error.details = "Nothing has run, so the prompt is still \(prompt(on: sandbox))"
            }
            return error
        }
    }

    /// A better error for a command line that has failed as JavaScript.
    func refusingCommandLine(_ source: String, after error: ShellError, hasHosts: Bool = false, isRemote: Bool = false)
        -> ShellError
    {
        guard error.name == "SyntaxError" || error.name == "ReferenceError" else { return error }
        let elsewhere = isRemote ? "Run it in another terminal." : nil
        if !hasHosts, !source.hasPrefix("for "), isCommandLine(source) {
            return ShellError(
                "", "This is a command line, and this shell only takes JavaScript.", at: SourceSpan(start: 0, end: 1),
                remedy: elsewhere
                    ?? "This sandbox has no hosts: its cluster is ready-made. To build one, see help(\"hosts\").")
        }
        guard let (program, span) = otherProgram(in: source, causing: error, hasHosts: hasHosts),
            error.withHint(for: source).hint == nil
        else { return error }
        if hasHosts { return ShellError("", program.refusal.message, at: span, remedy: program.refusal.remedy) }
        return ShellError(
            "", "This looks like a command line for \(program.name), and this shell only takes JavaScript.", at: span,
            remedy: elsewhere ?? program.alternative(hasHosts: false) ?? "help() lists what it offers.")
    }

    /// The program that starts the failed line, unless that line continues a statement or misspells a variable.
    private func otherProgram(in source: String, causing error: ShellError, hasHosts: Bool) -> (
        OtherProgram, SourceSpan
    )? {
        guard let failed = error.span?.start, failed <= source.utf8.count else { return nil }
        let bytes = Array(source.utf8)
        let start = bytes[..<failed].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
        let line = String(decoding: bytes[start...].prefix { $0 != 0x0A }, as: UTF8.self)
        let first = start + line.prefix(while: \.isWhitespace).utf8.count
        guard
            let program = OtherProgram(
                line: line, hasHosts: hasHosts, builtIns: Tables.globalNames, isVariable: variableNames.contains),
            let before = try? Parser.parseBlock(String(decoding: bytes[..<start], as: UTF8.self)).get(),
            !before.globalNames.contains(program.name),
            error.name == "SyntaxError" || failed == first && nearest(program.name, in: variableNames) == nil
        else { return nil }
        return (program, SourceSpan(start: first, end: first + program.name.utf8.count))
    }

    /// Puts a lab's files into the working directory on `localhost`. They are private, as a key file must be.
    package mutating func install(_ folder: HostFolder, on sandbox: inout Sandbox) throws(ShellError) {
        docker.folder = folder
        for file in folder.files {
            let path = HostPath.learnersHome.resolving(file.path)
            do throws(CommandError) {
                try sandbox.changeHosts("install \(file.path)") { (cluster) throws(CommandError) in
                    try cluster.makeDirectory(path.resolving(".."), withParents: true)
                    try cluster.writeFile(file.text, at: path, isPrivate: true)
                }
            } catch {
                throw ShellError("", "\(file.path): \(error.message)")
            }
        }
    }

    /// A lab's setups and its learner have different shells, but the same containers.
    package var docker: DockerState {
        get { state.client.docker }
        set { state.client.docker = newValue }
    }
}
