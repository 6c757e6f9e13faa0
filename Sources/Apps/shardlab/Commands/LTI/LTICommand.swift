import ArgumentParser
import Classroom
import LTI
import LabServer
import Storage

struct LTICommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lti", abstract: "Register learning platforms such as Canvas and Moodle.",
        subcommands: [
            AddPlatform.self, InvitePlatform.self, ListPlatforms.self, UpdatePlatform.self, RemovePlatform.self,
            RotateKey.self,
        ])
}

/// The options of all `lti` commands.
struct LTIOptions: ParsableArguments {
    @Option(
        name: .customLong("public-url"),
        help: ArgumentHelp(
            "The server's address. Defaults to the one that shardlab serve printed last.", valueName: "url"))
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
    func urls(in store: ProgressStore) throws -> ToolURLs? {
        try (publicURL ?? store.serverAddress()).flatMap(SiteURL.init).map { ToolURLs(base: $0.description) }
    }

    /// Runs `body`; an error of the store or of LTI ends the command like any other problem.
    func using<T>(_ store: ProgressStore, _ body: (ClassStore) throws -> T) throws -> T {
        do {
            return try body(ClassStore(store))
        } catch let error as ProgressError {
            throw Problem(error.description)
        } catch let error as LTIError {
            throw Problem(error.description)
        }
    }
}
