import ShellSyntax

/// Recognises a tutorial's commands for the operating system.
package enum TutorialLine {
    /// Programs that install, download, edit or show something. No later result depends on them in a sandbox.
    package static let incidentalPrograms: Set<String> = [
        "apt", "apt-get", "brew", "cat", "cd", "chmod", "chown", "clear", "cls", "code", "curl", "dnf", "echo", "exit",
        "export", "git", "grep", "head", "ifconfig", "ipconfig", "less", "ls", "md", "mkdir", "mongoexport",
        "mongostat",
        "nano", "netstat", "ping", "pip", "ps", "pwd", "set", "sleep", "tail", "tar", "touch", "unzip", "vi", "vim",
        "wc",
        "wget", "which", "yum",
    ]
    private static let otherPrograms: Set<String> = [
        "cp", "dotnet", "helm", "iptables", "java", "killall", "kubectl", "make", "mlaunch", "mongodump", "mongoimport",
        "mongorestore", "mv", "mvn", "node", "nohup", "npm", "pkill", "podman", "python", "python3", "service",
        "source",
        "systemctl", "until", "vagrant", "while", "yarn",
    ]

    static func startsProgram(_ line: String) -> Bool {
        let words = line.split(separator: " ", maxSplits: 2)
        guard let name = words.first.map({ String($0.replacing(".exe", with: "")) }) else { return false }
        guard words.count == 1 || words[1].first.map("(=:{".contains) == false else { return false }
        return HostScript.starts(line.replacing(".exe", with: "")) || incidentalPrograms.contains(name)
            || otherPrograms.contains(name) || name.hasPrefix("exit(") || name.hasPrefix("quit(")
    }

    /// The text after a prompt such as `$`, `root@db1:/#` or `C:\data>`.
    static func withoutPrompt(_ line: String) -> String? {
        let text = line.trimmed
        if text.first == "$" {
            return text.hasPrefix("$ ") || startsProgram(text.dropFirst().trimmed) ? text.dropFirst().trimmed : nil
        }
        guard text.contains("@") || text.contains("\\"),
            let prompt = text.prefixMatch(of: /\[?[\w.-]+@[\w.-]+[: ][^$#%]*[$#%]|(?:PS )?[A-Z]:\\[^>]*>/)
        else { return nil }
        return text[prompt.range.upperBound...].trimmed
    }

    /// Takes the lines that continue a command line, such as those of a here-document.
    static func complete(_ first: String, from lines: inout ArraySlice<String>) -> String {
        if first.hasPrefix("exit(") || first.hasPrefix("quit(") { return "exit" }
        var code = first.replacing(".exe", with: "")
        func isOpen() -> Bool {
            if code.hasPrefix("while ") || code.hasPrefix("until ") { return !code.containsBytes(of: "done") }
            do { _ = try HostScript.parse(code) } catch { return error.needsMoreLines || code.last == "\\" }
            return false
        }
        // The limit keeps an unclosed quote from taking quadratic time.
        for _ in 0..<500 {
            guard isOpen(), let next = lines.popFirst() else { break }
            code += "\n" + next
        }
        return code
    }
}
