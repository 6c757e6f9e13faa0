import ArgumentParser
import Classroom
import LabHosting
import LabLibrary
import LabServer
import Progress
import SystemIO

/// Opens the labs in a browser.
struct Serve: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Open the labs in a browser.",
        discussion: """
            The browser and shardlab run share the same work. By default the server is for one user on this machine. \
            With --host or --name, each learner joins with a name and gets a personal link.
            """)

    @OptionGroup var port: PortOption

    @Option(help: "The address to listen on, so that others can join. Use 0.0.0.0 for all addresses.")
    var host: String?

    @Option(name: .customLong("name"), help: "A host name of the server or its proxy, such as labs.example.org.")
    var names: [String] = []

    @OptionGroup var data: DataFolder

    func validate() throws {
        if host == "" { throw ValidationError("--host needs an address.") }
    }

    func run() throws {
        let store = try data.store()
        try Problem.wrapping { () throws(ProgressError) in try store.checkWritable() }
        let address = ServerAddress(host: host, names: names)
        if address.access != .owner {
            try Problem.wrapping { () throws(ProgressError) in
                _ = try ClassStore(store).setUp(clock: PersistedSession.now())
            }
        }
        let site = LabSite(labs: LabProvider(.current, store: store), access: address.access)
        try port.run(SiteServer(router: site.router(), address: address.host)) {
            address.greeting(port: $0, store: store)
        }
        try Console.print("Server stopped.")
    }
}
