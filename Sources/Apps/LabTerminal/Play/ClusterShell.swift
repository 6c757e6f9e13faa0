import DataFiles
import Foundation
package import LabEngine
import LabFormat
package import ShellSyntax
package import SystemIO

/// A session without a lab: a cluster to try commands on.
package enum ClusterShell {
    /// The path, and so the id, of the placeholder lab. No file has this path.
    private static let path = ""

    /// The session commands that need a lab.
    static let labWords: Set<Substring> = [
        "1", "check", "next", "hint", "fill", "reveal", "answer", "solution", "text", "status", "submit", "wrong",
        "give-up", "try", "restart", "dashboard", "code", "edit", "stages", "file",
    ]

    /// - Parameter sandbox: as in a lab's front matter, such as `{ shards: 2 }`.
    package static func session(
        sandbox: String, isSharded: Bool = true, seed: UInt64, loading file: DataFile? = nil,
        folder: HostFolder = HostFolder()
    ) throws(PlainError)
        -> Session
    {
        let text = Lab.freeSource(
            title: "A cluster", frontMatter: "sandbox: \(sandbox)\n\(file?.frontMatter ?? "")", step: "Try commands")
        let parsed = parseLab(text: text, path: path, attached: file.map { [$0.attached] } ?? [])
        guard var lab = parsed.lab, parsed.isPlayable else {
            throw PlainError(parsed.diagnostics.first?.sentences ?? "Cannot create this cluster.")
        }
        lab.hostFolder = folder
        lab.isSharded = isSharded
        do throws(SessionError) {
            return try Session(
                lab, identity: SessionIdentity(lab: lab.id, learner: SessionIdentity.unnamed, practiceSeed: seed))
        } catch {
            guard case .sandbox(_, let message) = error else { throw PlainError(error.description) }
            throw PlainError(message)
        }
    }

    /// A session in which the services of a Compose file have been started, and what that has printed.
    ///
    /// - Parameter variablesFile: Replaces the `.env` beside the Compose file.
    package static func session(compose path: String, variablesFile: String?, seed: UInt64) throws(PlainError)
        -> (Session, [Effect])
    {
        let url = URL(filePath: path).standardizedFileURL
        let directory = url.deletingLastPathComponent()
        let variables = variablesFile.map {
            String(URL(filePath: $0).standardizedFileURL.path.trimmingPrefix(directory.path + "/"))
        }
        let folder: HostFolder
        do {
            folder = try HostFolderReader.project(
                url.lastPathComponent, variablesFile: variables, name: directory.lastPathComponent,
                files: LabFiles(besideFile: path))
        } catch {
            throw PlainError("\(error.message). \(error.remedy)\(error.remedy.hasSuffix("?") ? "" : ".")")
        }
        var session = try session(
            sandbox: "{ hosts: [localhost] }", seed: seed, folder: folder)
        let effects = ["docker compose --progress quiet up -d", "docker compose ps -a"].flatMap {
            session.handle(.command($0))
        }
        return (session, effects)
    }

    fileprivate static func holds(_ session: Session) -> Bool { session.plan.lab.path == path }
}

extension Session {
    /// False in `shardlab shell` and in the free sandbox.
    package var hasLab: Bool { !ClusterShell.holds(self) }
}

extension TypedLine {
    /// Whether the line asks for something that only a lab has.
    package var needsLab: Bool {
        switch self {
        case .input(.command), .input(.undo), .empty, .problem: false
        case .input: true
        case .view(let word, _): ClusterShell.labWords.contains(word[...])
        }
    }
}

/// Shows what the commands of `shardlab shell` print, without a lab's pages and points.
package struct ClusterDisplay: Display {
    let base: any Display
    private let contents: String
    private let startup: [Effect]

    /// - Parameter startup: The effects of `docker compose up`.
    package init(base: any Display, loaded file: DataFile? = nil, startup: [Effect] = []) {
        contents =
            startup.isEmpty
            ? file?.loadedMessage ?? "This is an empty cluster."
            : "The containers are simulated, so this does not show that the file works on Docker. Connect with mongosh."
        self.startup = startup
        self.base = base
    }

    /// Whether a container has failed.
    package var hasFailedStartup: Bool { startup.contains { if case .error = $0 { true } else { false } } }

    package func welcome(_ session: Session) throws {
        if !startup.isEmpty { try base.show(startup, in: session, promptWidth: nil) }
        try base.showLines(
            [
                "\(contents) Type help for shell commands, or :help for session commands. Nothing is saved."
            ],
            word: "welcome")
    }

    package func page(_ session: Session, held: Set<String>) throws {}
    package func echo(_ line: String, prompt: String) throws { try base.echo(line, prompt: prompt) }

    package func show(_ effects: [Effect], in session: Session, promptWidth: Int?) throws {
        try base.show(effects, in: session, promptWidth: promptWidth)
    }

    package func showLines(_ lines: [String], word: String) throws { try base.showLines(lines, word: word) }
    package func problem(_ message: String) throws { try base.problem(message) }
    package func showEnd(_ session: Session) throws { try base.showLines([], word: "end") }
}
