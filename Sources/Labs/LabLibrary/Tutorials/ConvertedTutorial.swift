import DataFiles
package import LabEngine
package import LabFormat
package import SystemIO

/// A tutorial as a lab, in which the commands that work in the sandbox can be run.
package struct ConvertedTutorial {
    package let texts: LogicTexts
    /// The files beside the tutorial, and those that it shows in fences.
    package let files: LabFiles
    private let path: String
    private let report: TutorialReport

    /// How many commands ran, and how many results were compared.
    package var summary: [String] { report.summary(of: path) }

    /// The summary, and then what is lost or unchecked, each with its line in the tutorial.
    ///
    /// - Parameter written: A line about the files that were written.
    package func fullReport(written: String) -> [String] {
        report.summary(of: path, written: written) + report.details(of: path)
    }

    package static func isMarkdown(_ path: String) -> Bool {
        [".md", ".mdx", ".markdown"].contains(where: path.hasSuffix)
    }

    /// Nil unless the path is that of a Markdown file that is not a lab.
    package static func ifNeeded(_ path: String) throws(PlainError) -> ConvertedTutorial? {
        guard isMarkdown(path), let tutorial = try? tutorial(at: path), !tutorial.looksLikeLab,
            !tutorial.pieces.isEmpty,
            Library.File(path: path, bytes: []).kind == .lab
        else { return nil }
        return try ConvertedTutorial(tutorial, at: path, as: path, index: nil)
    }

    /// Nil if the file has a block that only labs have.
    package static func tutorial(at path: String) throws(PlainError) -> Tutorial? {
        let bytes = try Library.file(path).mapError { PlainError($0.rendered) }.get().bytes
        let source = LabSource.read((try? TextDecoding.utf8(of: bytes)) ?? bytes, path: path)
        return Tutorial(try source.mapError { PlainError($0.rendered) }.get())
    }

    /// - Parameters:
    ///   - labPath: The path of the lab, whose id decides the seeds of its tests.
    ///   - index: The labs that links may lead to.
    ///   - folder: The subfolder for the tutorial's files, with a trailing slash, if they cannot be beside the lab.
    ///   - progress: Receives the line that the conversion has reached.
    package init(
        _ tutorial: Tutorial, at path: String, as labPath: String, index: LibraryIndex?, makesExercises: Bool = false,
        folder: String = "", progress: (Int) -> Void = { _ in }
    ) throws(PlainError) {
        let cluster = TutorialCluster(tutorial, beside: LabFiles(besideFile: path), folder: folder)
        var findings = cluster.findings
        func play(sandbox: String?) -> (head: String, runner: TutorialRunner)? {
            let head = Self.head(of: tutorial, cluster: cluster, sandbox: sandbox)
            guard let lab = parseLab(text: head + "## Commands {.reading}\n", path: labPath, files: cluster.files).lab,
                let session = try? Session(
                    lab, identity: SessionIdentity(lab: lab.id, learner: SessionIdentity.testLearner(1)))
            else { return nil }
            let hasHosts = lab.hostsParameter != nil
            var runner = TutorialRunner(
                session: session, translator: TutorialTranslator(cluster: cluster, hasHosts: hasHosts),
                draft: LabDraft(title: tutorial.title))
            for finding in findings { runner.add(finding) }
            if !hasHosts, let finding = cluster.initScriptsFinding { runner.add(finding) }
            if cluster.usesCluster, !hasHosts {
                runner.draft.add(
                    nil, ["*The sandbox has a ready-made cluster, so its members differ from those in the text.*"])
            }
            var walk = TutorialWalk(runner: runner, makesExercises: makesExercises, pieces: tutorial.pieces)
            walk.run(progress: progress)
            return (head, walk.runner)
        }
        let hasOwnSandbox = tutorial.labKeys?.contains("sandbox:") == true
        var played = hasOwnSandbox ? play(sandbox: nil) : cluster.sandbox.flatMap(play)
        if !hasOwnSandbox, played?.runner.hasStartedSet != true {
            if cluster.usesCluster {
                // The failures on its own cluster show why.
                var reasons: Set<String> = []
                findings +=
                    played?.runner.report.findings.filter {
                        $0.kind == .skippedCommand && reasons.insert($0.problem).inserted
                    } ?? []
                for index in cluster.findings.count..<findings.count {
                    findings[index].problem = "on the tutorial's own cluster, this " + findings[index].problem
                }
                findings.insert(cluster.fallbackFinding, at: 0)
            }
            played = play(sandbox: nil)
        }
        guard case (let head, var runner)? = played else {
            throw PlainError("Cannot create the sandbox of \(path). Run shardlab lint on it.")
        }
        files = cluster.files
        runner.report.missedCommands = tutorial.missedCommands
        runner.draft.prepend(runner.report.openingComments)
        let text = TutorialProse.repaired(head + runner.draft.markdown, path: labPath, files: files, index: index)
        guard text.utf8.count <= LabSource.maximumBytes else {
            throw PlainError(
                "As a lab, \(path) would be larger than \(LabSource.maximumBytes >> 10) KiB. Split it into two files.")
        }
        let attached = parseLab(text: text, path: labPath, files: files).lab?.attachedFiles ?? []
        texts = LogicTexts(path: labPath, lab: text, enhancements: [], files: attached)
        self.path = path
        runner.report.variableLines = cluster.variableLines(for: attached)
        report = runner.report
    }

    /// The database that `use NAME` or `mongosh NAME` chooses before the first query.
    private static func firstDatabase(of tutorial: Tutorial, hasHosts: Bool) -> Substring? {
        var connected: Substring?
        for command in tutorial.blocks.flatMap(\.commands) where !command.code.hasPrefix("show ") {
            guard command.isCommandLine else {
                return command.code.prefixMatch(of: /use(?: +|\(["'])(?!DATABASE_NAME)([A-Za-z][\w-]*)/)?.1 ?? connected
            }
            if !hasHosts, connected == nil {
                connected = command.code.wholeMatch(of: /mongo(?:sh)? +["']?(?:\S*[^\/]\/)?([A-Za-z][\w-]*)["']?/)?.1
            }
        }
        return connected
    }

    /// The front matter, and what the commands need before the first step.
    private static func head(of tutorial: Tutorial, cluster: TutorialCluster, sandbox: String?) -> String {
        let title = tutorial.title.replacing("${", with: "\\${").quoted
        var keys = "---\n" + (tutorial.labKeys ?? "title: \(title)")
        if !keys.contains("\nshardlab:") { keys += "\nshardlab: \(Release.version)" }
        if let sandbox { keys += "\nsandbox:" + sandbox }
        // Checks start in the lab's database, whatever its commands have switched to.
        if !keys.contains("\ndatabase:"), let name = firstDatabase(of: tutorial, hasHosts: sandbox != nil) {
            keys += "\ndatabase: \(name)"
        }
        if sandbox != nil, !cluster.folder.isEmpty {
            return keys
                + "\n---\n\n```shell given \"Your shell starts in the tutorial's folder.\"\ncd \(cluster.folder)\n```\n\n"
        }
        guard cluster.isAboutReplication, !keys.contains("\nsandbox:") else { return keys + "\n---\n\n" }
        return keys + """

            sandbox: { shards: 1, replicas: 3, settle: 15s }
            ---

            ```shell given "Your shell is connected to the primary of a running replica set."
            db = connect("shard-01-a/" + db.getName())
            ```


            """
    }
}
