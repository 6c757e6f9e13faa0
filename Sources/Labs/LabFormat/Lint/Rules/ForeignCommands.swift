import ShellSyntax
import Wording

/// Recognises commands of the operating system in a `shell` block, and prompts that were copied with a command.
struct ForeignCommands {
    struct Finding {
        /// Offset in the text of the line's first visible character.
        let offset: Int
        let message: String
        let remedy: String
    }

    /// The commands, with variables replaced.
    let text: [UInt8]
    /// With hosts, the parser reports what is wrong with a command line.
    let hasHosts: Bool
    /// Whether the database shell knows a name.
    let isKnown: (String) -> Bool

    private static let systemCommands: Set<String> = [
        "apt", "atlas", "brew", "bash", "cat", "cd", "chmod", "chown", "cp", "curl", "docker", "echo", "export", "git",
        "grep", "kill", "kubectl", "less", "ls", "mkdir", "mongo", "mongod", "mongodump", "mongoexport", "mongoimport",
        "mongorestore", "mongos", "mongosh", "mv", "npm", "npx", "pip", "ps", "rm", "sh", "ssh", "sudo", "systemctl",
        "tail", "tar", "touch", "wget",
    ]
    private static let keywords = [
        "const", "let", "var", "function", "return", "if", "else", "for", "while", "do", "switch", "case", "throw",
        "try", "catch", "new", "typeof", "await", "async", "use", "show",
    ]

    /// What is wrong with the line in which a problem was found; nil for a mistake in a command of the database shell.
    func finding(at problem: Int) -> Finding? {
        let place = min(problem, text.count)
        if text[place...].starts(with: "load(".utf8) {
            return Finding(
                offset: place, message: "The shell cannot read files with `load()`",
                remedy: "Run the script with an empty `shell setup file=seed.js` block")
        }
        let start = text[..<place].lastIndex(of: Byte.newline).map { $0 + 1 } ?? 0
        let end = text[place...].firstIndex(of: Byte.newline) ?? text.count
        let indent = text[start..<end].prefix { $0 == Byte.space || $0 == Byte.tab }.count
        let line = String(decoding: text[(start + indent)..<end], as: UTF8.self)
        let offset = start + indent
        if let command = withoutPrompt(line) {
            if hasHosts || !isSystemCommand(command, problem: nil) {
                return Finding(offset: offset, message: "This command starts with a prompt", remedy: "Remove it")
            }
        } else if hasHosts || !isSystemCommand(line, problem: place - offset) {
            return nil
        }
        let isImport = line.hasPrefix("mongoimport ")
        return Finding(
            offset: offset, message: "A `shell` block can only contain database shell commands",
            remedy: isImport
                ? "Load the file with `data` in the front matter, or show the command in a `bash` block"
                : "Put operating system commands in a `bash` block, which is shown but not run")
    }

    /// The command after the database shell's prompt, or after one such as `$ `, `~ % ` and `me@host:~$ `.
    private func withoutPrompt(_ line: String) -> String? {
        if let command = CopiedPrompt.removed(from: line, isVariable: isKnown) { return command }
        return line.prefixMatch(of: /(?:[\w.-]+@[\w.-]+[^ $#]*|~)? ?[$#%] +/).map {
            String(line[$0.range.upperBound...])
        }
    }

    /// Whether a line calls a program: its first word is a known program, or it starts with two words and the shell
    /// does not know the first.
    private func isSystemCommand(_ line: String, problem: Int?) -> Bool {
        let word = String(line.prefix { $0.isLetter || $0.isNumber || "-_./".contains($0) })
        let name = String(word.prefix { $0.isLetter || $0.isNumber || $0 == "_" })
        let rest = line.dropFirst(word.count)
        guard rest.isEmpty || rest.first == " " else { return false }
        if Self.systemCommands.contains(name), !isKnown(name) || !rest.isEmpty { return !rest.hasPrefix(" =") }
        if word.hasPrefix("./") { return true }
        guard let problem, problem == word.utf8.count + 1, !name.isEmpty, name == word else { return false }
        return !isKnown(name) && nearest(name, in: Self.keywords) == nil && !Self.keywords.contains(name)
    }
}
