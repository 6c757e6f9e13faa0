import ArgumentParser
import Classroom
import LTI
import Storage
import SystemIO

struct ListPlatforms: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the registered platforms, and ShardLab's addresses.")

    @OptionGroup var options: LTIOptions

    func run() throws {
        try options.using(options.data.storeToRead()) { classes in
            try PlatformReport(urls: options.urls(in: classes.progress), asJSON: options.json).print(
                classes.platforms())
        }
    }
}

struct RemovePlatform: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove", abstract: "Remove a platform. Its classes, people and their work are kept.",
        discussion: "If you register it again, its courses and users get new classes and accounts.")

    @Argument(help: PlatformOptions.idHelp)
    var id: Int64

    @Flag(help: "Remove it even if it has classes.")
    var force = false

    @OptionGroup var options: LTIOptions

    func run() throws {
        let removed: RegisteredPlatform = try options.using(options.data.storeToRead()) { classes in
            if !force, try classes.platformClassCounts()[id] != nil {
                throw Problem(
                    "Platform \(id) has classes, which cannot be linked to it again. To remove it, add --force.")
            }
            return try classes.removePlatform(id)
        }
        let json: JSON = ["platform": PlatformReport.json(removed)]
        try Console.print(options.json ? JSONText.pretty(json) : "Removed platform \(id): \(removed.platform.name)")
    }
}

struct InvitePlatform: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite", abstract: "Print a link for dynamic registration.",
        discussion: "Enter it in the platform. It works once, within \(ClassStore.registrationCodeHours) hours.")

    @OptionGroup var options: LTIOptions

    func run() throws {
        let url: String = try options.using(options.data.store()) { classes in
            guard let urls = try options.urls(in: classes.progress) else {
                throw Problem("The server's address is not known yet. Pass it with --public-url.")
            }
            return urls.registration(code: try classes.addRegistrationCode(clock: PersistedSession.now()))
        }
        try Console.print(options.json ? JSONText.pretty(["url": url]) : url)
    }
}

struct RotateKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rotate-key", abstract: "Replace the key that signs ShardLab's messages to platforms.",
        discussion: "The previous key stays in the key set. To withdraw a leaked key, run this command twice.")

    @OptionGroup var options: LTIOptions

    func run() throws {
        let key: SigningKey = try options.using(options.data.store()) {
            try $0.rotateKey(clock: PersistedSession.now())
        }
        try Console.print(options.json ? JSONText.pretty(["keyID": key.id]) : "Now signing with key \(key.id).")
    }
}
