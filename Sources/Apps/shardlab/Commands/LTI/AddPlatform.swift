import ArgumentParser
import Classroom
import LTI
import LabLibrary
import Storage

struct AddPlatform: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Register a platform, and print what to enter there.")

    @Option(help: ArgumentHelp("The platform's issuer, which Moodle calls the platform ID.", valueName: "url"))
    var issuer: String

    @Option(
        name: .customLong("client-id"), help: ArgumentHelp("The ID that the platform gave ShardLab.", valueName: "id"))
    var clientID: String

    @Option(name: .customLong("auth-url"), help: PlatformOptions.authHelp)
    var authURL: String

    @Option(name: .customLong("token-url"), help: PlatformOptions.tokenHelp)
    var tokenURL: String

    @Option(name: .customLong("jwks-url"), help: PlatformOptions.jwksHelp)
    var jwksURL: String

    @OptionGroup var settings: PlatformOptions

    @OptionGroup var options: LTIOptions

    func run() throws {
        var platform = LearningPlatform(
            name: Origin(issuer)?.host ?? issuer, issuer: issuer, clientID: clientID, authURL: authURL,
            tokenURL: tokenURL, jwksURL: jwksURL, deployments: [])
        settings.apply(to: &platform)
        let classes = ClassStore(try options.data.storeToAdminister())
        let stored = try classes.register(platform, clock: WallTime.now())
        classes.progress.reportChange()
        try options.report(for: classes).print(stored, heading: "Added platform \(stored.id): \(stored.platform.name)")
    }
}

struct UpdatePlatform: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update", abstract: "Change a platform, or add deployments and service origins.")

    @Argument(help: PlatformOptions.idHelp)
    var id: Int64

    @Option(name: .customLong("auth-url"), help: PlatformOptions.authHelp)
    var authURL: String?

    @Option(name: .customLong("token-url"), help: PlatformOptions.tokenHelp)
    var tokenURL: String?

    @Option(name: .customLong("jwks-url"), help: PlatformOptions.jwksHelp)
    var jwksURL: String?

    @OptionGroup var settings: PlatformOptions

    @Flag(help: "Remove the deployments and service origins that this command does not name.")
    var replace = false

    @OptionGroup var options: LTIOptions

    func run() throws {
        let classes = ClassStore(try options.data.storeToChange())
        let stored = try classes.changePlatform(id) { platform in
            if replace { (platform.deployments, platform.serviceOrigins) = ([], []) }
            platform.authURL = authURL ?? platform.authURL
            platform.tokenURL = tokenURL ?? platform.tokenURL
            platform.jwksURL = jwksURL ?? platform.jwksURL
            settings.apply(to: &platform)
        }
        classes.progress.reportChange()
        try options.report(for: classes).print(
            stored, heading: "Updated platform \(stored.id): \(stored.platform.name)")
    }
}

/// The settings that are optional for both `add` and `update`.
struct PlatformOptions: ParsableArguments {
    static let idHelp: ArgumentHelp = "The platform's number in shardlab lti list."
    static let authHelp = ArgumentHelp("Where browsers are sent to authenticate.", valueName: "url")
    static let tokenHelp = ArgumentHelp("Where access tokens are requested.", valueName: "url")
    static let jwksHelp = ArgumentHelp("The platform's public key set.", valueName: "url")

    @Option(
        name: .customLong("deployment"),
        help: ArgumentHelp("A deployment that may launch, or '*' for all. Repeatable.", valueName: "id"))
    var deployments: [String] = []

    @Option(
        name: .customLong("service-origin"),
        help: ArgumentHelp(
            "Another host for its grade and roster services, such as https://school.instructure.com. Repeatable.",
            valueName: "url"))
    var serviceOrigins: [String] = []

    @Option(help: "The platform's display name.")
    var name: String?

    @Option(help: "The audience for token requests, if it is not the token URL. Brightspace has one.")
    var audience: String?

    func apply(to platform: inout LearningPlatform) {
        platform.name = name ?? platform.name
        if let audience { platform.audience = audience.isEmpty ? nil : audience }
        platform.deployments += deployments
        platform.serviceOrigins += serviceOrigins
    }
}
