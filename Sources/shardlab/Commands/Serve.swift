import ArgumentParser
import Foundation
import LabHosting
import LabServer
import LabTerminal
import Progress
import SystemIO

/// Opens the labs in a browser.
struct Serve: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Open the labs in a browser.",
        discussion: """
            The pages and shardlab run continue the same work. Only this machine reaches the server, unless --host names \
            an address for others: each learner then joins with a name and gets a personal link.
            """)

    @OptionGroup var port: PortOption

    @Option(help: "The address to serve at, for others to join: 0.0.0.0 is every address of this machine.")
    var host: String?

    @Option(name: .customLong("name"), help: "Another name that the server is known by, such as labs.example.org.")
    var names: [String] = []

    @OptionGroup var data: DataFolder

    func validate() throws {
        if host == "" { throw ValidationError("--host needs an address.") }
    }

    func run() throws {
        let store = try data.store()
        try Problem.wrapping { () throws(ProgressError) in try store.checkWritable() }
        let supply = SiteSupply(data: data)
        let admission: SiteConfiguration.Admission = host == nil ? .owner : .links
        let configuration = SiteConfiguration(
            admission: admission, hostNames: Set(names.map { $0.lowercased() } + (host == nil ? [] : MachineNames.all)),
            allowsAddresses: host != nil, catalogue: supply.catalogue, refusal: supply.refusal, look: SiteLook.answer)
        let site = LabSite(configuration, host: LabHost(store: store, labs: LabSupply(edition: supply.edition)))
        let address = host ?? "127.0.0.1"
        try port.run(SiteServer(router: site.router(), address: address)) { greeting($0, store) }
        try Console.print("The server has ended. Everything is saved.")
    }

    /// What is printed once the server answers.
    private func greeting(_ port: Int, _ store: ProgressStore) -> [String] {
        guard let host else { return ["ShardLab is at http://127.0.0.1:\(port)/", "Ctrl-C ends it."] }
        let isEverywhere = host == "0.0.0.0" || host == "::"
        let addresses = (isEverywhere ? MachineNames.addresses : [host]).map { name in
            "http://\(name.contains(":") ? "[\(name)]" : name):\(port)/"
        }
        var lines = ["Learners join at \(addresses.joined(separator: " or "))"]
        let learner = (try? store.rememberedName()) ?? nil
        if let learner, let token = try? store.token(of: learner, clock: PersistedSession.now()),
            let first = addresses.first
        {
            lines.append("Your own link, \(learner): \(PersonalLink.text(token, at: first))")
        }
        return lines + ["The connection is not encrypted. Ctrl-C ends the server."]
    }
}
