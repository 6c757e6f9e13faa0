import ArgumentParser
import BSON
import Foundation
import LabSandbox
import LabServer
import LabShell
import LabSites
import SystemIO
import WireServer

/// A cluster that MongoDB's drivers and tools can connect to.
struct SandboxCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sandbox", abstract: "Start a simulated cluster for MongoDB drivers.",
        discussion: """
            Prints the connection string when the cluster is ready, and runs until it is interrupted. Nothing is saved. \
            The admin command {shardlab: ...} injects faults, lets time pass, and saves or restores the cluster.
            """)

    @Option(help: "The first port. Further routers and members get the next ones. Use 0 for any free ports.")
    var port = 27_017

    @OptionGroup var cluster: SandboxClusterOptions

    @OptionGroup var loading: LoadOptions

    @Flag(help: "Also open a port for every member of a replica set.")
    var members = false

    @OptionGroup var access: SandboxAccessOptions

    @Flag(help: "Also serve a page with the live scenes, on a free port of 127.0.0.1.")
    var web = false

    @Option(help: ArgumentHelp("The port of that page. Implies --web.", valueName: "port"))
    var webPort: Int?

    @Flag(help: "Read admin commands from standard input, one line of JSON each, and exit at its end.")
    var control = false

    @Flag(help: "Print the connection string and the ports as one line of JSON.")
    var json = false

    func validate() throws {
        guard (0...65_535).contains(port) else { throw ValidationError("--port must be between 0 and 65535.") }
        guard (0...65_535).contains(webPort ?? 0) else {
            throw ValidationError("--web-port must be between 0 and 65535.")
        }
        // The owner of a connection is only known for IPv4.
        if isOwnerOnly, access.address == "::1" { throw ValidationError("--load with --host ::1 requires --user.") }
    }

    /// Other users of the machine may not be allowed to read the loaded file.
    private var isOwnerOnly: Bool { loading.load != nil && access.user == nil }

    func run() throws {
        // With a page, the web server handles the signals itself.
        let stop: TerminationSignals? = web || webPort != nil ? nil : TerminationSignals()
        var sandbox: Sandbox = try cluster.sandbox(authorization: access.user != nil)
        try access.createUser(in: &sandbox)
        if loading.load != nil { try access.whileLoggedIn(to: &sandbox, loading.load(into:)) }
        let owner = SandboxOwner(
            sandbox,
            options: SandboxOwner.Options(
                includesMembers: members, hasFixedDate: cluster.date != nil, warn: Console.printError,
                help: HelpText.topic))
        let listener: WireListener = try listen(owner)
        guard let stop else { return try servePage(of: owner, listener) }
        try Console.print(greeting(listener, page: nil))
        if control { SandboxControl.start(for: owner) }
        stop.wait()
    }

    private func servePage(of owner: SandboxOwner, _ listener: WireListener) throws {
        let site = LiveSite(connectionString: listener.connectionString) { owner.snapshot() }
        let server = SiteServer(router: site.router(), address: ServerAddress.loopback)
        do throws(SiteServer.Failure) {
            try server.run(port: webPort ?? 0, orAnyFree: false) { port in
                try? Console.print(greeting(listener, page: "http://\(ServerAddress.loopback):\(port)/"))
                if control { SandboxControl.start(for: owner) }
            }
        } catch {
            throw PlainError(error.description(portOption: "--web-port"))
        }
    }

    private func listen(_ owner: SandboxOwner) throws -> WireListener {
        _ = SiteServer.raiseFileLimit()
        do throws(ListenError) {
            return try owner.listen(host: access.address, port: port, isOwnerOnly: isOwnerOnly)
        } catch {
            throw PlainError(
                error.message + (error.isPortInUse ? " Choose another --port, or 0 for any free port." : ""))
        }
    }

    private func greeting(_ listener: WireListener, page: String?) -> String {
        guard !json else { return Self.json(listener, page: page) }
        let ports: [String] = members ? listener.endpoints.map { "\($0.port)  \($0.name)" } : []
        let link: [String] = page.map { ["Live scenes: \($0)"] } ?? []
        return ([listener.connectionString] + ports + link).joined(separator: "\n")
    }

    private static func json(_ listener: WireListener, page: String?) -> String {
        let nodes: [BSONValue] = listener.endpoints.map { ["name": .string($0.name), "port": .integer($0.port)] }
        var fields: BSONDocument = [
            "uri": .string(listener.connectionString), "port": .integer(listener.endpoints.first?.port ?? 0),
            "pid": .int32(getpid()), "nodes": .array(nodes),
        ]
        if let page { fields.append("web", .string(page)) }
        return ExtendedJSON.relaxed(.document(fields))
    }
}

/// `shardlab sandbox --control`: admin commands on standard input, and their replies on standard output.
enum SandboxControl {
    private static let maxLineBytes = 1 << 20

    /// Exits at the end of the input, which also occurs when the parent process is killed.
    static func start(for owner: SandboxOwner) {
        Thread.detachNewThread {
            answerCommands(with: owner)
            _exit(0)
        }
    }

    /// `readLine` would hold the lock of `stdin`, for which `exit` may wait after a signal.
    private static func answerCommands(with owner: SandboxOwner) {
        var buffer = [UInt8](repeating: 0, count: 4_096)
        var line: [UInt8] = []
        while true {
            let count: Int = buffer.withUnsafeMutableBytes { read(STDIN_FILENO, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return }
            for byte in buffer[..<count] {
                if byte == UInt8(ascii: "\n") {
                    try? Console.print(owner.administer(json: String(decoding: line, as: UTF8.self)))
                    line = []
                } else if line.count < maxLineBytes {
                    line.append(byte)
                }
            }
        }
    }
}
