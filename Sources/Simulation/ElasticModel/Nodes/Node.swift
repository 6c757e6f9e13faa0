import PlatformCore
import SimKernel

/// A machine of the elastic store, with its process state and the monitor's view of it.
package struct Node: Sendable {
    package enum Process: String, Sendable {
        case running = "RUNNING"
        /// Alive but frozen: it sends no heartbeats and answers no requests.
        case paused = "PAUSED"
        case starting = "STARTING"
        case down = "DOWN"
    }

    /// An interval in which the process was not running. Only scenes read it.
    package struct Outage: Sendable, Equatable {
        /// In virtual microseconds.
        package let start: Int64
        package let lastHeartbeat: Int64
        package let beganAsPause: Bool
        /// Nil if the process was only paused.
        package var killedAt: Int64?
        package var seconds = 0.0
        package var wasRestarted = false
    }

    /// Unique, and never reused.
    package let id: Int
    package let name: String
    let address: String
    let port: Int
    package let cpus: Int
    package let memoryBytes: Int64
    package let diskBytes: Int64
    package var process = Process.running
    /// Increases when the process changes state, which invalidates its scheduled events.
    var incarnation = 0
    /// The latest ones, oldest first.
    var outages: [Outage] = []
    /// Whether the monitor considers it alive.
    package var isActive = true
    var lastHeartbeat: Micros
    /// It only knows its seeds, none of which has answered yet.
    var isJoining = false
    /// Whether it is being removed, and is handing its partitions to other nodes.
    var isLeaving = false
    /// Whether a scaler launched it. Its capacity returns to the provider when it leaves.
    var isFromProvider = false

    static let maxOutages = 8

    var isRunning: Bool { process == .running }
    /// Whether it can be assigned partitions.
    var isMember: Bool { isActive && !isLeaving }

    func hash(into trace: inout TraceHash) {
        trace.combine(UInt64(id))
        trace.combine(name)
        trace.combine(address)
        for number in [Int64(port), Int64(cpus), memoryBytes, diskBytes] { trace.combine(number) }
        trace.combine(process.rawValue)
        trace.combine((isActive ? 1 : 0) | (isLeaving ? UInt64(2) : 0) | (isJoining ? 4 : 0))
    }
}
