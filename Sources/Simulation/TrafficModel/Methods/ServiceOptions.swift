import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension ServiceSettings {
    /// Reads the arguments of `traffic.service(name, {...})`.
    init(_ arguments: Arguments) throws(CommandError) {
        let name = try TrafficNames.checked(try arguments.string(0, "the service's name"), arguments.method)
        let options = try arguments.options(1)
        let endpoints: [Endpoint] = try Self.endpoints(options)
        guard let mean = try options.span("time") ?? endpoints.first?.mean else {
            throw .badValue("traffic.service needs time, the mean time that a request takes, such as \"20ms\".")
        }
        self.init(name: name, servers: 1, time: ServiceTime(mean: mean))
        try read(options)
    }

    /// Applies the given options, and keeps the others.
    mutating func read(_ options: Options) throws(CommandError) {
        servers = Int(try options.integer("servers") ?? Int64(servers))
        workers = Int(try options.integer("workers") ?? Int64(workers))
        time.mean = try options.span("time") ?? time.mean
        time.distribution = try options.choice("distribution", of: ServiceTime.Distribution.self) ?? time.distribution
        time.variation = try options.number("variation") ?? time.variation
        if options.value("variation") != nil, time.distribution != .lognormal {
            throw .badValue("\(options.owner): variation only applies to distribution \"lognormal\".")
        }
        if options.has("endpoints") { endpoints = try Self.endpoints(options) }
        queueLimit = Int(try options.integer("queue") ?? Int64(queueLimit))
        if options.has("queueTimeout") { queueTimeout = try options.span("queueTimeout") }
        startup = try options.span("startup") ?? startup
        if options.has("sessions") { sessions = try Self.sessions(options) }
        isDurable = try options.bool("durable") ?? isDurable
        if options.has("region") {
            region = try options.region("region")
        }
        try readResources(options)
    }

    private static func endpoints(_ options: Options) throws(CommandError) -> [Endpoint] {
        guard let given = try options.options("endpoints") else { return [] }
        var endpoints: [Endpoint] = []
        for path in given.document.keys {
            try TrafficNames.checkPath(path, given.owner)
            guard let mean = try given.span(path, in: 1...(.hours(1))) else { continue }
            endpoints.append(Endpoint(path: path, mean: mean))
        }
        return endpoints
    }

    /// Reads `requests`, `limits` and `memory`. Omitted options keep their values.
    mutating func readResources(_ options: Options) throws(CommandError) {
        resources = try options.containerResources(resources)
        if let given = try options.options("memory") {
            guard let base = try given.bytes("base") else {
                throw .badValue("\(given.owner) needs base, the memory of a server at startup, such as \"200Mi\".")
            }
            let need = ServiceMemory(
                base: base, request: try given.bytes("request") ?? 0, session: try given.bytes("session") ?? 0)
            guard [need.base, need.request, need.session].allSatisfy({ $0 <= ServiceMemory.limitBytes }) else {
                throw .badValue("\(given.owner): base, request and session must be 1Ti at most.")
            }
            memory = need
        }
        guard let limit = resources.limitGiB else { return }
        guard let memory else {
            throw .badValue(
                "\(options.owner): a memory limit needs memory, a server's usage: { base, request, session }.")
        }
        guard Double(memory.base) <= limit * 1_073_741_824 else {
            throw .badValue(
                "\(options.owner): memory.base exceeds the limit, so a server would be killed at startup. Raise the limit."
            )
        }
    }

    /// "memory", or `{ store: name }`.
    private static func sessions(_ options: Options) throws(CommandError) -> Sessions {
        guard let value = options.value("sessions") else { return .none }
        if let text = value.string {
            guard text == "memory" else {
                throw .badValue(
                    "\(options.owner): sessions must be \"memory\" or { store: \"a service's name\" }, not \"\(text)\"."
                )
            }
            return .memory
        }
        let inner = try options.options("sessions")
        return .store(try inner?.required("store") ?? "")
    }
}

/// Validates names and paths from learners.
enum TrafficNames {
    static let limitBytes = 60

    static func checked(_ name: String, _ method: String) throws(CommandError) -> String {
        guard name.utf8.count <= limitBytes else {
            throw .badValue("\(method): a name must not be longer than \(limitBytes) bytes.")
        }
        return name
    }

    static func checkPath(_ path: String, _ owner: String) throws(CommandError) {
        guard path.hasPrefix("/"), path.utf8.count <= 200 else {
            throw .badValue(
                "\(owner): \"\(path)\" is not a valid path. A path begins with / and has at most 200 bytes.")
        }
    }
}
