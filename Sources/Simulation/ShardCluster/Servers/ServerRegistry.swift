import BSON
package import SimKernel

/// The hosts of a cluster that the learner builds, with their files and processes.
package struct ServerRegistry: Sendable, Hashable {
    /// In the order of the sandbox's configuration, then the containers.
    package internal(set) var hosts: [String]
    /// Ordered by first start. Stopped processes stay in the list, with their data.
    package internal(set) var processes: [ServerProcess] = []
    package internal(set) var containers: [Container] = []
    var files: [HostFile] = []
    /// The directories that the service's user cannot write to.
    var rootDirectories: Set<HostPath> = []
    /// By host; a unit that has never ended may have no entry.
    package internal(set) var services: [String: MongodService] = [:]
    /// The names by which all hosts reach `localhost`, in lower case.
    var localNames: [String] = ["host.docker.internal"]
    private var nextPID = 1_001

    static let processLimit = 64
    /// Includes the sets that have lost their data.
    static let setLimit: Int = 256

    package init(hosts: [String]) { self.hosts = hosts }

    /// Whether the learner builds the cluster on hosts; false in a ready-made cluster.
    package var isInUse: Bool { !hosts.isEmpty }

    mutating func takePID() -> Int {
        defer { nextPID += 1 }
        return nextPID
    }

    /// The processes, running or not, whose data belong to a set.
    func members(of set: SetRef) -> [Int] {
        processes.indices.filter { if case .member(set, _) = processes[$0].place { true } else { false } }
    }

    /// Adds the files and processes to a hash. A ready-made cluster has none, so its hash is unaffected.
    func hash(into trace: inout TraceHash) {
        for file in files {
            for text in [file.location.host, file.location.path] { trace.combine(bytes: text.utf8) }
            switch file.content {
            case .text(let text): trace.combine(bytes: text.utf8)
            case .dump(let dump): trace.combine(Int64(dump.bytes))
            case .directory: break
            }
            if !file.isPrivate { trace.combine(1 as Int64) }
        }
        for container in containers { trace.combine(bytes: container.name.utf8) }
        for process in processes {
            trace.combine(bytes: process.name.utf8)
            trace.combine(bytes: process.line.text.utf8)
            trace.combine(Int64(process.pid))
            trace.combine(process.state == .running ? 1 : process.state == .stopped ? 2 : 3 as Int64)
            if process.state == .starting { trace.combine(process.readyAt) }
            if process.state == .stopping, let end = process.stopsAt { trace.combine(end) }
            if process.isService { trace.combine(1 as Int64) }
            trace.combine(process.place == nil ? 0 : 1 as Int64)
        }
    }
}

/// A mongod or mongos on a host.
package struct ServerProcess: Sendable, Hashable {
    package enum State: Sendable, Hashable {
        /// It holds its port and its data directory, but does not listen until `readyAt`.
        case starting
        case running
        /// A mongos that does not listen yet because it has not found its config servers.
        case waitingForConfig
        /// It works for its peers and its old clients until `stopsAt`, but takes no new ones.
        case stopping
        case stopped
    }

    /// Its place in the cluster.
    package enum Place: Sendable, Hashable {
        case member(SetRef, Int)
        case router(Int)
    }

    package internal(set) var host: String
    package internal(set) var line: ServerCommandLine
    package internal(set) var pid: Int
    package internal(set) var startedAt: Micros
    /// When its startup ends.
    package internal(set) var readyAt: Micros = 0
    /// When its clean shutdown ends or has ended.
    package internal(set) var stopsAt: Micros?
    package internal(set) var state = State.running
    /// Whether systemd has started it.
    var isService: Bool = false
    package internal(set) var place: Place?
    /// The content of its key file when it started.
    var key: String?
    /// Set for a stopped router once its host has started another one, as after a wrong port.
    var isReplaced: Bool = false
    /// Where its data files are; nil for a mongos, and once they are removed.
    var data: HostPath?
    /// The hidden set with the data that it has stored as a standalone.
    var storage: ShardID?
    var logFile: HostPath?
    /// What to tell the learner about its last start.
    package internal(set) var notices: [String] = []
    /// The newest lines, oldest first.
    package internal(set) var log: [String] = []
    /// The member's state as the log last gave it.
    var loggedState: String?

    static let logLimit = 100
    static let maxLogLineLength: Int = 500

    /// "host:port"
    package var name: String { "\(host):\(line.port)" }

    package var isListening: Bool { state == .running || state == .stopping }

    /// Reuses this entry for a new process.
    mutating func launch(pid: Int, at now: Micros) {
        self.pid = pid
        startedAt = now
        stopsAt = nil
        loggedState = nil
        state = .running
    }

    mutating func note(_ text: String) {
        if log.count == Self.logLimit { log.removeFirst() }
        log.append(text)
    }
}
