import BSON
import ShardCluster
import ShellSyntax

struct Login {
    var user: String
    var password: String
    /// Nil for the default of the address.
    var database: String?
}

extension Machine {
    /// Connects as a program on a host does. Unlike `connect`, it starts logged out, and its host decides which names it
    /// knows, which interfaces it reaches, and whether the localhost exception applies.
    mutating func openClient(
        _ text: String, from origin: String, login: Login? = nil, at span: SourceSpan
    ) throws(Interruption) -> (connection: Connection, database: String) {
        let sandbox = try simulation(for: "mongosh", at: span)
        var address = try address(text, at: span)
        let seeds = address.hosts
        let routes = seeds.map { sandbox.cluster.route(to: $0, from: origin) }
        address.hosts = routes.map { $0.process ?? ServerRegistry.disconnected }
        guard case .open(let process, let isLoopback)? = routes.first(where: { $0.process != nil }) else {
            throw .error(routes[0].error(for: seeds[0], at: span))
        }
        address.hosts[0] = process
        let node = try sandbox.discover(address, at: span) ?? process
        if node != process { try sandbox.followMembers(of: process, from: origin, address.options, at: span) }
        sandbox.shellSeat = ShellSeat(host: origin)
        sandbox.admitShell(to: node, isLoopback: isLoopback)
        if let login = login ?? address.login { try logIn(login, of: address, on: node, at: span) }
        sandbox.markShell(at: node)
        return (numbered(Connection(node: node, options: address.options)), address.database)
    }

    /// In a typed `mongosh`, `connect` and `Mongo` first look for `localhost` on the host where that runs.
    mutating func addressFromShell(_ text: String, at span: SourceSpan) throws(Interruption) -> Address {
        var address = try address(text, at: span)
        guard let sandbox = world.simulation, let origin = sandbox.shellSeat.host,
            sandbox.shellSeat.node == state.client.connection.node
        else { return address }
        address.hosts = address.hosts.map { host in
            if case .open(let process, isLoopback: true) = sandbox.cluster.route(to: host, from: origin) {
                process
            } else {
                host
            }
        }
        return address
    }

    mutating func logIn(_ login: Login, of address: Address, on node: String?, at span: SourceSpan) throws(Interruption)
    {
        try step(1_000, at: span)
        let reply = world.logIn(
            login.user, password: login.password, database: login.database ?? address.authSource, on: node)
        guard reply["ok"]?.truthy == true else { throw .error(ShellError(server: reply, at: span)) }
    }
}

extension SandboxPointer {
    /// A driver drops its seeds, and continues with the names in the set's configuration.
    fileprivate func followMembers(
        of seed: String, from origin: String, _ options: ConnectionOptions, at span: SourceSpan
    ) throws(Interruption) {
        let hello = run(["hello": 1], database: "admin", on: seed)
        var members = hello["hosts"]?.array?.compactMap(\.string) ?? []
        if options.readPreference?["mode"]?.string ?? "primary" != "primary" {
            members += hello["passives"]?.array?.compactMap(\.string) ?? []
        } else if let primary = hello["primary"]?.string,
            cluster.member(primary, ofSetAt: seed)?.isListening == true
        {
            members = [primary]
        }
        let found = members.map { cluster.route(to: $0, from: origin) }
        let isReached = zip(members, found).contains { name, route in
            route.process != nil && route.process == cluster.member(name, ofSetAt: seed)?.name
        }
        guard !isReached, let name = members.first else { return }
        var error = found[0].error(for: name, at: span)
        if found[0].process != nil {
            error = ShellError("MongoServerSelectionError", "Server selection timed out.", at: span)
        }
        error.remedy =
            "A driver uses the names in rs.conf(), and on \(origin), \(name) does not lead to that member. "
            + "Change the names or /etc/hosts, or connect to one member with directConnection=true."
        throw .error(error)
    }
}

extension ClientRoute {
    var process: String? {
        if case .open(let process, _) = self { process } else { nil }
    }

    func error(for address: String, at span: SourceSpan) -> ShellError {
        let isUnknown = self == .unknownHost || self == .insideDocker
        let remedy =
            switch self {
            case .unknownHost: "servers.hosts() shows the hosts."
            case .insideDocker:
                "Only containers know this name. Use docker exec, or connect directly to a published port."
            case .notBound: "The process runs, but does not listen on this address. See its --bind_ip."
            case .starting: "The process is still starting. Try again after sleep 5."
            case .waitingForConfig:
                "mongos is waiting for its config servers to elect a primary. Once their set is initiated, try again "
                    + "after sleep 15. If that does not help, see its log."
            case .noProcess, .open: "No process listens there. servers.list() shows what is running."
            }
        let message =
            isUnknown ? "getaddrinfo ENOTFOUND \(address.prefix { $0 != ":" })." : "connect ECONNREFUSED \(address)."
        return ShellError("MongoNetworkError", message, at: span, remedy: remedy)
    }
}
