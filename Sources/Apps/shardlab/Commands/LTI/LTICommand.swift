import ArgumentParser
import Classroom
import LTI
import LabServer
import Storage

struct LTICommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lti", abstract: "Register learning platforms (Canvas, Moodle).",
        subcommands: [
            AddPlatform.self, InvitePlatform.self, ListPlatforms.self, UpdatePlatform.self, RemovePlatform.self,
            RotateKey.self,
        ])
}

/// The options of all `lti` commands.
struct LTIOptions: ParsableArguments {
    @Option(name: .customLong("public-url"), help: .publicURL)
    var publicURL: String?

    @Flag(help: "Print a JSON object.")
    var json = false

    @OptionGroup var data: DataFolder

    func validate() throws {
        if let publicURL, SiteURL(publicURL) == nil {
            throw ValidationError("--public-url needs an address such as https://example.org/labs/.")
        }
    }

    /// Nil if the server's address is not known.
    func urls(in store: DataStore) throws -> ToolURLs? {
        try (publicURL ?? store.serverAddress()).flatMap(SiteURL.init).map { ToolURLs(base: $0.description) }
    }

    func report(for classes: ClassStore) throws -> PlatformReport {
        PlatformReport(urls: try urls(in: classes.progress), asJSON: json)
    }
}
