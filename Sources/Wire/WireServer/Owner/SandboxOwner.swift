import BSON
import Dispatch
package import LabSandbox
import QueryLanguage
import ShardCluster
import SimKernel
import Synchronization

/// Holds the sandbox of `shardlab sandbox` and runs one job at a time on it: a client's command, or the events that
/// have become due on the wall clock.
package final class SandboxOwner: WireBackend, @unchecked Sendable {
    package struct Options: Sendable {
        /// Whether members get ports too.
        package var includesMembers: Bool
        /// Whether the clock is unrelated to today's date, so that restoring a snapshot also restores its time.
        package var hasFixedDate: Bool
        /// Called once when the sandbox reaches a limit that stops its clock.
        package var warn: @Sendable (String) -> Void
        /// The shell's help for a namespace such as `faults`.
        package var help: @Sendable (String) -> String?

        package init(
            includesMembers: Bool = false, hasFixedDate: Bool = false,
            warn: @escaping @Sendable (String) -> Void = { _ in }, help: @escaping @Sendable (String) -> String?
        ) {
            self.includesMembers = includesMembers
            self.hasFixedDate = hasFixedDate
            self.warn = warn
            self.help = help
        }
    }

    private let options: Options
    private let queue = DispatchQueue(label: "sandbox")
    /// The number of running and queued jobs.
    private let jobs = Atomic<Int>(0)
    // The remaining properties are only accessed on `queue`.
    private var live: LiveSandbox
    private var listener: WireListener?
    private let timer: any DispatchSourceTimer
    private var timerDeadline: DispatchTime = .distantFuture
    private var failsHello = false
    private var hasWarned = false

    package init(_ sandbox: Sandbox, options: Options) {
        self.options = options
        live = LiveSandbox(sandbox, hasFixedDate: options.hasFixedDate, help: options.help)
        timer = DispatchSource.makeTimerSource(queue: queue)
        timer.setEventHandler { [weak self] in self?.tick() }
        timer.activate()
    }

    deinit { timer.cancel() }

    package func listen(host: String = "127.0.0.1", port: Int, isOwnerOnly: Bool = false) throws(ListenError)
        -> WireListener
    {
        let nodes: [NodeDescription] = snapshot().describeNodes(includingMembers: options.includesMembers)
        let opened = try WireListener(backend: self, host: host, port: port, nodes: nodes, isOwnerOnly: isOwnerOnly)
        queue.sync { listener = opened }
        return opened
    }

    /// A copy of the sandbox as it is now.
    package func snapshot() -> Sandbox { wait { $0.current.sandbox } }

    /// Runs an admin command of the process that started the sandbox. Command and reply are Extended JSON.
    package func administer(json: String) -> String {
        let reply: BSONDocument = wait { $0.administer(json: json) }
        return ExtendedJSON.relaxed(.document(reply))
    }

    /// A routine command runs on the network thread if nothing else is running, which saves two thread switches.
    package func receive(_ event: ClientEvent, from listener: WireListener) {
        let isRoutine: Bool = event.isRoutine
        let job: @Sendable () -> Void = { [self] in
            run { live in
                live.handle(event)
                if !isRoutine { live.mayHaveChangedNodes = true }
            }
        }
        if jobs.add(1, ordering: .relaxed).oldValue == 0, isRoutine {
            queue.sync(execute: job)
        } else {
            queue.async(execute: job)
        }
    }

    private func wait<Value>(_ body: (inout LiveSandbox) -> Value) -> Value {
        jobs.add(1, ordering: .relaxed)
        return queue.sync { run(body) }
    }

    private func tick() {
        jobs.add(1, ordering: .relaxed)
        timerDeadline = .distantFuture
        run { $0.catchUpSnapshots() }
    }

    /// Runs a job that is already counted in `jobs`, and sends its output.
    private func run<Value>(_ body: (inout LiveSandbox) -> Value) -> Value {
        live.catchUp()
        let value: Value = body(&live)
        let answers: [ClientAnswer] = live.answers + live.current.sandbox.poll()
        live.answers = []
        var nodes: [NodeDescription]?
        if live.mayHaveChangedNodes || failsHello {
            nodes = live.current.sandbox.describeNodes(includingMembers: options.includesMembers)
            failsHello = nodes?.contains(where: \.failsHello) == true
        }
        if live.hasRewound { listener?.noteRewind(closingConnections: false) }
        live.mayHaveChangedNodes = false
        live.hasRewound = false
        listener?.send(answers, publishing: nodes)
        scheduleTimer(for: &live.current)
        jobs.subtract(1, ordering: .relaxed)
        return value
    }

    /// Takes the sandbox `inout`, because reading it from a class's property copies all of its fields.
    @inline(never)
    private func scheduleTimer(for current: inout ClockedSandbox) {
        if let reason = current.sandbox.reasonToStopClock {
            if !hasWarned { options.warn(reason) }
            hasWarned = true
            return
        }
        hasWarned = false
        guard let next = current.sandbox.nextClientEventTime else { return }
        let deadline: DispatchTime = .now() + .microseconds(Int(max(0, next - current.clock.now)))
        // A timer that fires too early does no harm, and moving it costs a system call.
        guard deadline + .microseconds(200) < timerDeadline else { return }
        timerDeadline = deadline
        timer.schedule(deadline: deadline, leeway: .microseconds(100))
    }
}

extension ClientEvent {
    /// Whether the command is usually fast and never changes the reply to hello.
    fileprivate var isRoutine: Bool {
        guard case .command(let command) = self else { return true }
        guard command.document.bytes.count <= 1 << 20, let definition = CommandTable.definition(of: command.document)
        else { return false }
        return !definition.traits.isDisjoint(with: [.changesDocuments, .continuesCursor, .controlsTransaction])
            || definition.name == "find" || definition.name == "ping"
    }
}
