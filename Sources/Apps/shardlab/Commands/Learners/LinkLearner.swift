import ArgumentParser
import Classroom
import Foundation
import LabServer
import Storage
import SystemIO

struct LinkLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "link", abstract: "Print a new personal link for `shardlab serve --host`.",
        discussion: "Earlier links keep working, unless you add --replace.")

    @Argument(help: Learners.nameHelp)
    var learner: String?

    @Flag(help: "Print a link for the instructor, like the one that shardlab serve prints.")
    var instructor = false

    @Flag(help: "Revoke the person's other links, and sign them out of all browsers.")
    var replace = false

    @Option(help: "The server's address. Defaults to the one that shardlab serve printed last.")
    var address: String?

    @OptionGroup var data: DataFolder

    func validate() throws {
        if learner == nil, !instructor { throw ValidationError("Specify a learner, or --instructor.") }
        if learner != nil, instructor { throw ValidationError("--instructor cannot be used with a name.") }
    }

    func run() throws {
        let existing: ProgressStore? = try data.existingStore()
        if instructor, existing == nil {
            let location: StoreLocation = try data.location()
            if case .postgres = location { throw Problem(location.missingStoreMessage) }
            throw Problem("\(data.url.path) has no progress file. Pass the server's folder with --data-dir.")
        }
        let store = try existing ?? data.storeToRead()
        let link = try Problem.wrapping { () throws(ProgressError) -> String in
            let clock = PersistedSession.now()
            let person: Person
            if let learner {
                person = try store.existingPerson(named: learner)
            } else {
                person = try ClassStore(store).setUp(clock: clock)
            }
            let token =
                try replace
                ? store.replaceLinks(of: person.id, clock: clock) : store.addLink(for: person.id, clock: clock)
            let stored = try store.serverAddress()
            let server = address ?? stored ?? "http://localhost:\(PortOption.defaultPort)"
            return ServerAddress.personalLink(token: token, at: server)
        }
        try Console.print(link)
    }
}
