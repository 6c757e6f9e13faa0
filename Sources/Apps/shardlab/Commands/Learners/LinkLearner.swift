import ArgumentParser
import Classroom
import Foundation
import LabLibrary
import LabServer
import Storage
import SystemIO

struct LinkLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "link", abstract: "Print a new link that signs a person in to the class server.",
        discussion: """
            A link for a name works once, and then shows that person a permanent link of their own. Earlier links keep \
            working, unless you add --replace.
            """)

    @Argument(help: Learners.currentNameHelp)
    var learner: String?

    @Flag(help: "Print a permanent link for the instructor.")
    var instructor = false

    @Flag(help: "Revoke the person's other links, and sign them out of all browsers.")
    var replace = false

    @Option(name: .customLong("public-url"), help: .publicURL)
    var publicURL: String?

    @OptionGroup var data: DataFolder

    func validate() throws {
        if learner == nil, !instructor { throw ValidationError("Specify a learner, or --instructor.") }
        if learner != nil, instructor { throw ValidationError("--instructor cannot be used with a name.") }
    }

    func run() throws {
        let existing: DataStore? = try data.existingStore()
        if instructor, existing == nil {
            let location: StoreLocation = try data.location()
            if case .postgres = location { throw PlainError(location.missingStoreMessage) }
            throw PlainError("\(location.missingStoreMessage) Pass the server's folder with --data-dir.")
        }
        let store = try existing ?? DataStore()
        let clock = WallTime.now()
        let person =
            try learner.map { try store.existingPerson(currentlyNamed: $0) } ?? ClassStore(store).setUp(clock: clock)
        let token = try store.transaction {
            if replace { try store.revokeAccess(of: person.id) }
            if instructor { return try store.addLink(for: person.id, clock: clock) }
            return try store.addInvitation(for: person.id, from: nil, clock: clock)
        }
        store.reportChange()
        let server = try publicURL ?? store.serverAddress() ?? "http://localhost:\(PortOption.defaultPort)"
        try Console.print(ServerAddress.personalLink(token: token, at: server))
    }
}
