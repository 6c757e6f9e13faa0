import ArgumentParser
import CBundle
import LabEngine
import LabFormat
import LabLibrary
import Storage
import SystemIO

struct Version: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show the versions of shardlab and its file formats.",
        discussion: "The behaviour is the version of the simulation and scoring rules.")

    @Flag(help: "Print a JSON object.")
    var json = false

    private struct Versions: Encodable {
        let version = Release.version
        let commit: String?
        let build: BuildKind = .current
        let behaviour = Behaviour.current
        let labFormat = Lab.formatVersion
        let submission = Submission.version
        let pack = Pack.formatVersion
        let progressDatabase = DataStore.schemaVersion
    }

    func run() throws {
        let commit = String(cString: shardlab_commit())
        let versions = Versions(commit: commit.isEmpty ? nil : commit)
        if json { return try Console.printJSON(versions) }
        try Console.print(
            """
            shardlab \(versions.version)\(versions.build == .quick ? " (quick build)" : "")
            commit: \(versions.commit ?? "unknown")
            behaviour: \(versions.behaviour)
            lab format: \(versions.labFormat)
            submission format: \(versions.submission)
            pack format: \(versions.pack)
            progress database: \(versions.progressDatabase)
            """)
    }
}
