import ArgumentParser
import Classroom
import LTI
import LabLibrary
import Storage
import SystemIO

struct ListPlatforms: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the registered platforms, and ShardLab's addresses.")

    @OptionGroup var options: LTIOptions

    func run() throws {
        let classes = ClassStore(try options.data.storeToRead())
        try options.report(for: classes).print(classes.platforms())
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
        let classes = ClassStore(try options.data.storeToChange())
        if !force, try classes.platformClassCounts()[id] != nil {
            throw PlainError(
                "Platform \(id) has classes, which cannot be linked to it again. To remove it, add --force.")
        }
        let removed = try classes.removePlatform(id)
        classes.progress.reportChange()
        if options.json { return try Console.printJSON(["platform": PlatformReport.json(removed)]) }
        try Console.print("Removed platform \(id): \(removed.platform.name)")
    }
}

struct InvitePlatform: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite", abstract: "Print a link with which a platform registers itself.",
        discussion:
            "Enter it in the platform for dynamic registration. "
            + "It works once, within \(ClassStore.registrationCodeHours) hours."
    )

    @OptionGroup var options: LTIOptions

    func run() throws {
        // Without --public-url the store must exist, because a new one would not know the address.
        let classes = ClassStore(
            try options.publicURL == nil ? options.data.storeToChange() : options.data.storeToAdminister())
        guard let urls = try options.urls(in: classes.progress) else {
            throw PlainError("The server's address is not known yet. Pass it with --public-url.")
        }
        let url = urls.registration(code: try classes.addRegistrationCode(clock: WallTime.now()))
        classes.progress.reportChange()
        try options.json ? Console.printJSON(["url": url]) : Console.print(url)
    }
}

struct RotateKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rotate-key", abstract: "Replace the key that signs ShardLab's messages to platforms.",
        discussion: "The previous key stays in the key set. To withdraw a leaked key, run this command twice.")

    @OptionGroup var options: LTIOptions

    func run() throws {
        let classes = ClassStore(try options.data.storeToAdminister())
        let key = try classes.rotateKey(clock: WallTime.now())
        classes.progress.reportChange()
        try options.json ? Console.printJSON(["keyID": key.id]) : Console.print("Now signing with key \(key.id).")
    }
}
