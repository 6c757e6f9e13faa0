import BSON
import Foundation
import LabEngine
import LabLibrary
package import LabShell
import LabViews
import SystemIO

extension SessionPlayer {
    /// Connects, and runs what is typed or the script.
    package func play(on cluster: any RemoteCluster, keepsGoing: Bool) throws -> PlayResult {
        let script: ScriptLines? = isTyped ? nil : try script.map(ScriptLines.init(path:)) ?? ScriptLines()
        let display: any Display = display(RunCall())
        let welcome: String = try Self.welcome(cluster)
        try display.showLines(isJSON ? [welcome] : surface().sentence(welcome), word: "welcome")
        if isTyped { StopSignal.watch(exitMessage: "The last command may still be running on the cluster.") }
        let shell = RemoteShell(cluster)
        let complete: (String) -> [String] = { line in
            guard line.first == ":" else { return shell.complete(line) }
            return RemoteView.words.map { String($0.call.prefix { $0 != " " }) }.filter { $0.hasPrefix(line) }
        }
        var loop = RemoteLoop(
            shell: shell, display: display, surface: surface, isScript: !isTyped, keepsGoing: keepsGoing,
            isJSON: isJSON,
            canRedraw: showsProgress && isTyped)
        return try loop.run(InputReader(SecretFilter(script ?? editor(complete, nil))))
    }

    /// Reads a password from the terminal without showing it; nil if standard input is not one.
    package static func readPassword() -> String? {
        guard isatty(STDIN_FILENO) == 1, let typed = getpass("Password: ") else { return nil }
        defer { memset(typed, 0, strlen(typed)) }
        return String(cString: typed)
    }

    private static func welcome(_ cluster: any RemoteCluster) throws(PlainError) -> String {
        let hello: BSONDocument = cluster.run(["hello": 1], database: "admin", on: nil, timeout: nil)
        guard hello["ok"]?.truthy == true else {
            let reason: String = hello["errmsg"]?.string ?? "no reply"
            throw PlainError(TerminalText.cleanLine("Cannot connect to \(cluster.address): \(reason)"))
        }
        let build: BSONDocument = cluster.run(["buildInfo": 1], database: "admin", on: nil, timeout: nil)
        let version: String = build["version"]?.string.map { "MongoDB \($0), " } ?? ""
        let role: String =
            hello["msg"]?.string == "isdbgrid"
            ? "router" : hello["setName"]?.string.map { "replica set \($0)" } ?? "standalone"
        return TerminalText.cleanLine(
            "Connected to \(cluster.address) (\(version)\(role)). Changes are real and cannot be undone. "
                + "Type help for shell commands, or :help for session commands.")
    }
}
