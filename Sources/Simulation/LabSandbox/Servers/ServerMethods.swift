import BSON
package import QueryLanguage
package import ShardCluster
import SimKernel

extension Sandbox {
    /// Calls a method of `servers`: processes on the hosts of a sandbox whose cluster is built manually.
    ///
    /// - Throws: what a program prints before it exits, BadValue (2), TypeMismatch (14).
    mutating func server(_ method: String, _ values: [BSONValue]) throws(CommandError) -> BSONValue {
        guard !configuration.hosts.isEmpty else {
            throw .badValue("This sandbox has no bare hosts: its cluster is prebuilt or comes from Atlas.")
        }
        let arguments = ServerArguments(method: method, values: values)
        switch method {
        case "servers.hosts": return .array(cluster.servers.hosts.map { .string($0) })
        case "servers.list": return .array(cluster.serverDocuments.map { .document($0) })
        case "servers.log":
            return .array(try cluster.serverLog(arguments.text(0, "a process")).map { .string($0) })
        case "servers.read":
            return .string(try cluster.file(arguments.text(1, "a path"), on: arguments.text(0, "a host")))
        case "servers.write": return try write(arguments)
        case "servers.start": return try start(arguments)
        case "servers.stop":
            let name = try arguments.text(0, "a process")
            let index = try cluster.server(named: name)
            guard cluster.servers.processes[index].state != .stopped else {
                throw .badValue("\(cluster.servers.processes[index].name) is not running.")
            }
            stopServer(index, signal: .term, calledAs: name)
            if let end = cluster.servers.processes[index].stopsAt { advance(to: end) }
            return ["ok": 1]
        default: throw .commandNotFound("no such method: '\(method)'")
        }
    }

    /// Changes files, containers or processes. If `change` throws, nothing changes.
    ///
    /// - Parameter call: Describes the change for the trace.
    package mutating func changeHosts<Result>(
        _ call: String, _ change: (inout Cluster) throws(CommandError) -> Result
    ) throws(CommandError) -> Result {
        var changed = cluster
        let result = try change(&changed)
        changed.noteServerCall(call)
        cluster = changed
        return result
    }

    /// Sends a signal, and does not wait for the process to end.
    package mutating func stopServer(_ index: Int, signal: ProcessSignal, calledAs name: String? = nil) {
        cluster.signalServer(index, signal)
        cluster.noteServerCall("stop \(name ?? cluster.servers.processes[index].name)")
    }

    package var shellSeat: ShellSeat {
        get { cluster.shellSeat }
        set { cluster.shellSeat = newValue }
    }

    package mutating func markShell(at node: String?) { cluster.markShell(at: node) }

    package mutating func admitShell(to node: String, isLoopback: Bool) {
        if cluster.servers.isInUse { cluster.admitShell(to: node, isLoopback: isLoopback) }
    }

    private mutating func write(_ arguments: ServerArguments) throws(CommandError) -> BSONValue {
        let path = try arguments.text(1, "a path")
        let text = try arguments.text(2, "the file's text")
        try changeHosts("write \(path) \(text)") { (cluster) throws(CommandError) in
            for host in try arguments.hosts() { try cluster.putFile(text, as: path, on: host) }
        }
        return ["ok": 1]
    }

    private mutating func start(_ arguments: ServerArguments) throws(CommandError) -> BSONValue {
        let host = try arguments.text(0, "a host")
        let line = try arguments.text(1, "a command line")
        try checkTime()
        let index = try cluster.startServer(line, on: host)
        cluster.noteServerCall("start \(host) \(line)")
        advance(to: cluster.servers.processes[index].readyAt)
        let process = cluster.servers.processes[index]
        var reply: BSONDocument = [
            "ok": 1, "process": .string(process.name), "pid": .int32(Int32(process.pid)),
            "listening": .bool(process.isListening),
        ]
        if let notice = process.notices.first { reply.append("note", .string(notice)) }
        return .document(reply)
    }
}

/// The arguments of a call to a method of `servers`.
struct ServerArguments {
    let method: String
    let values: [BSONValue]

    func text(_ index: Int, _ what: String) throws(CommandError) -> String {
        guard values.indices.contains(index) else { throw .badValue("\(method) needs \(what).") }
        guard let text = values[index].string else {
            throw .typeMismatch("\(method) takes \(what) as text, not \(values[index].typeName).")
        }
        return text
    }

    /// The first argument: a host, or several.
    func hosts() throws(CommandError) -> [String] {
        guard let list = values.first?.array else { return [try text(0, "a host")] }
        var hosts: [String] = []
        for value in list {
            guard let host = value.string else {
                throw .typeMismatch("\(method) takes hosts as strings, not \(value.typeName).")
            }
            hosts.append(host)
        }
        return hosts
    }
}
